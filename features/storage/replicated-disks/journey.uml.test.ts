// Runs alone: three hosts with their own kernel time out beside another lab.
import { journeyOf } from "@/lab/torture/month/journey";

journeyOf("replicated-disk");
