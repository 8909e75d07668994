import { expect, it } from "vitest";
import { parseTimeout } from "@/features/service-protection/agent/unit-limits";
import { timeoutsOf } from "@/features/service-protection/model/timeouts";

it.each([
  ["5s", 600, 120],
  ["1min 30s", 600, 120],
  ["2min 500ms", 600, 151],
  ["15min", 930, 930],
  ["1h", 3630, 930],
  ["1d 1min", 3630, 930],
  ["infinity", 3630, 930],
])(
  "a unit that allows %s gets %i s to start and %i s to stop",
  (shown, startTimeoutSeconds, stopTimeoutSeconds) => {
    const seconds = parseTimeout(shown);
    expect(timeoutsOf({ unit: "shop.service", startSeconds: seconds, stopSeconds: seconds })).toEqual({
      startTimeoutSeconds,
      stopTimeoutSeconds,
    });
  },
);
