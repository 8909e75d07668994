import type { Reporter, TestCase, TestResult } from "@playwright/test/reporter";
import { type FileResult, failureLine, record } from "@/e2e/file-result";

export default class FileReporter implements Reporter {
  #file: FileResult | null = null;

  onTestEnd(test: TestCase, { status, errors, attachments, steps, startTime }: TestResult): void {
    // A helper may declare the test, so its own location can be another file.
    let suite = test.parent;
    while (suite.type !== "file" && suite.parent) suite = suite.parent;
    const path = suite.location?.file ?? test.location.file;
    if (this.#file?.path !== path) this.onEnd();
    this.#file ??= { path, setUpSeconds: 0, testSeconds: 0, passed: 0, failed: [], skipped: [] };
    const hookMs = steps.reduce((sum, step) => sum + (step.category === "hook" ? step.duration : 0), 0);
    this.#file.setUpSeconds += hookMs / 1000;
    this.#file.testSeconds += (Date.now() - startTime.getTime() - hookMs) / 1000;
    if (status === "skipped") this.#file.skipped.push(test.title);
    else if (status === test.expectedStatus) this.#file.passed++;
    else {
      this.#file.failed.push(failureLine(test.title, errors[0]?.message ?? status));
      // At once, so that the output of an interrupted run has it.
      for (const { message, location } of errors)
        console.log(`${test.title}: ${message ?? status} (${location?.file}:${location?.line})`);
      console.log(attachments.find(({ name }) => name === "cluster")?.body?.toString() ?? "");
    }
  }

  onEnd(): void {
    if (this.#file) record(this.#file);
    this.#file = null;
  }

  printsToStdio(): boolean {
    return false;
  }
}
