"""`write` changes files on schedule, `await` waits for them on another host with the same clock. Both print when, in ms.

Input: a list of [time in ms, path, content].
"""
from __future__ import annotations

import json
import sys
import time
from pathlib import Path

POLL_SECONDS = 0.002

times: list[float] = []
for at, path, content in json.load(sys.stdin):
    time.sleep(max(0, at / 1000 - time.time()))
    if sys.argv[1] == "write":
        times.append(time.time() * 1000)
        Path(path).write_text(content)
    else:
        while Path(path).read_text() != content:
            time.sleep(POLL_SECONDS)
        times.append(time.time() * 1000)
print(json.dumps(times))
