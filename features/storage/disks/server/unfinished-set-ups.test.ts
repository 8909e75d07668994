import { expect, it } from "vitest";
import { attentionWhen, type Reported } from "@/server/attention/testing/changed-reports";

it("a set-up that both nodes report is one item, once no operation runs", () => {
  const interrupt = ({ report }: Reported) =>
    Object.assign(report.host ?? {}, { unfinishedDisks: [{ name: "Data", device: "/dev/vg/data" }] });
  expect(attentionWhen(interrupt)).toMatchObject([
    { id: "disk-unfinished:Data", remedies: [{ do: "storage" }] },
  ]);
  expect(attentionWhen(interrupt, { changing: true })).toEqual([]);
});
