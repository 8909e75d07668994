"use client";
import dynamic from "next/dynamic";
import { Fragment } from "react";
import { Queries } from "@/components/console/queries";
import type { CommonDialog, OpenDialog } from "@/components/verbs/dialog-request";

const ConfirmOperation = dynamic(() =>
  import("@/components/dialog-host/confirm-operation").then((m) => m.ConfirmOperation),
);
const SeveralOperations = dynamic(() =>
  import("@/components/dialog-host/several-operations").then((m) => m.SeveralOperations),
);
const OperationDialog = dynamic(() =>
  import("@/components/dialog-host/operation-dialog").then((m) => m.OperationDialog),
);
const ProblemDialog = dynamic(() =>
  import("@/components/dialog-host/problem-dialog").then((m) => m.ProblemDialog),
);

/** The open dialog, with the query client that dialogs need. */
export function DialogContent({ open: { request, number } }: { open: OpenDialog }) {
  return (
    <Queries>
      <Fragment key={number}>
        {"element" in request ? request.element : <Common request={request} />}
      </Fragment>
    </Queries>
  );
}

function Common({ request }: { request: CommonDialog }) {
  switch (request.kind) {
    case "confirm-operation":
      return <ConfirmOperation draft={request.draft} />;
    case "several":
      return <SeveralOperations drafts={request.drafts} left={request.left} />;
    case "operation":
      return <OperationDialog operationId={request.operationId} />;
    case "problem":
      return <ProblemDialog problem={request.problem} />;
  }
}
