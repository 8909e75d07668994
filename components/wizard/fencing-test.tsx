"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { devicesOf, secretsFor } from "@/components/fencing/fencing-answers";
import { OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Checkbox } from "@/components/ui/field";
import type { Draft } from "@/components/wizard/draft";
import { FENCE_DEVICE } from "@/components/wizard/wizard-hosting";
import type { Secrets } from "@/protocol/definition";

/** Tests the fence devices as entered now. Changing an answer invalidates the result. */
export function useFencingTest({ serverIds, fencing }: Draft, secrets: Secrets) {
  const check = useRequestOperation();
  const [tested, setTested] = useState("");
  const [waived, waive] = useState(false);
  const devices = devicesOf(fencing, secrets, FENCE_DEVICE);
  const own = secretsFor(devices, secrets);
  const now = JSON.stringify([serverIds, devices, own]);
  const current = tested === now;
  const run = () => {
    setTested(now);
    // Otherwise the result of an earlier test would count for these answers if this request is refused.
    check.reset();
    check.request({ type: "fencing.check", clusterId: null, serverIds, devices, secrets: own });
  };
  return {
    run,
    waived,
    waive,
    operation: current ? check.operation : null,
    problem: current ? check.problem : null,
    passed: current && check.operation?.state === "succeeded",
  };
}
export type FencingTest = ReturnType<typeof useFencingTest>;

/** Asks every device from every server for the power of each node, and shows what each answered. */
export function FencingTestView({
  test,
  complete,
  required = false,
}: {
  test: FencingTest;
  complete: boolean;
  required?: boolean;
}) {
  const t = useTranslations("wizard");
  const { operation, problem } = test;
  const failed = problem !== null || operation?.state === "failed" || operation?.state === "unknown";
  return (
    <>
      <div>
        <Button onClick={test.run} disabled={!complete} look={test.passed ? "plain" : "primary"}>
          {t("fencing.test")}
        </Button>
        <span className="ml-2 text-ink-soft text-xs">{t("fencing.testHint")}</span>
      </div>
      {problem ? <ProblemView problem={problem} /> : null}
      {operation ? <OperationProgress operation={operation} /> : null}
      {!required && (failed || test.waived) ? (
        <Checkbox
          label={t("fencing.waive")}
          checked={test.waived}
          onChange={(event) => test.waive(event.target.checked)}
        />
      ) : null}
    </>
  );
}
