import { journeyOf } from "@/lab/torture/month/journey";

journeyOf("mariadb");
