"""The history of a pool: one JSON object a line, appended by the operator, the clients and the applications.

Every event has a "type", and the monotonic time "at". An operation is recorded when it ends, with the time at which it
"began", and its "outcome": "ok", "failed" (it had no effect) or "unknown".
"""

import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Event = dict[str, Any]


class History:
    def __init__(self, file: Path) -> None:
        self.file = file
        self.position = 0

    def record(self, kind: str, **fields: object) -> None:
        with open(self.file, "ab", buffering=0) as out:
            out.write(json.dumps({"type": kind, "at": time.monotonic(), **fields}).encode() + b"\n")

    def unread(self) -> Iterator[Event]:
        with open(self.file, "rb") as lines:
            lines.seek(self.position)
            for line in lines:
                if not line.endswith(b"\n"):
                    return
                self.position += len(line)
                yield json.loads(line)


def describe(event: Event, origin: float) -> str:
    """One line, with times in seconds since the origin."""
    shown = {k: f"{v - origin:.3f}" if k in ("at", "began", "since", "until") else v for k, v in event.items()}
    head = f"{shown.pop('at', ''):>9} {shown.pop('process', ''):<10} {shown.pop('type')} "
    return head + " ".join(f"{name}={value}" for name, value in shown.items())[:400]
