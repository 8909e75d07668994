import { beforeEach } from "vitest";
import { isDue } from "@/lab/test-depth";

beforeEach(({ task, skip }) => skip(!isDue(task.name)));
