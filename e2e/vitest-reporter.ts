import type { Reporter, TestModule } from "vitest/node";
import { failureLine, record } from "@/e2e/file-result";

export default class FileReporter implements Reporter {
  onTestModuleEnd(file: TestModule): void {
    const tests = [...file.children.allTests()];
    const { collectDuration, duration } = file.diagnostic();
    const sumMs = tests.reduce((sum, test) => sum + (test.diagnostic()?.duration ?? 0), 0);
    const testMs = Math.min(sumMs, duration); // Concurrent tests overlap.
    const inState = (state: string) => tests.filter((test) => test.result().state === state);
    const hookErrors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
    record({
      path: file.moduleId,
      setUpSeconds: (collectDuration + duration - testMs) / 1000,
      testSeconds: testMs / 1000,
      passed: inState("passed").length,
      failed: [
        ...hookErrors.map(({ message }) => failureLine("set-up", message)),
        ...inState("failed").map((test) => failureLine(test.fullName, test.result().errors?.[0]?.message)),
      ],
      skipped: inState("skipped").map(({ fullName }) => fullName),
    });
  }
}
