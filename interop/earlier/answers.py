#!/usr/bin/env python3
"""answers.py EARLIER LATER: are these the same answers? Both files have "$ COMMAND", what it printed, and "status N".

JSON may have more keys than before. What follows the clock, chance or the host's disk is not compared, nor is the wording of messages.
"""
import json
import re
import sys

VARIES = {"id", "created", "time", "seconds", "dataBytes", "storedBytes", "indexBytes", "mtime", "timestamp", "used", "token", "revoked", "serialNumber"}

# Metadata is mostly hashes, and zstd leaves a block uncompressed unless it saves 1/64. The time in a manifest can decide it.
COMPRESSED = {"exclusiveBytes", "sharedBytes", "sentBytes", "checkedBytes", "readBytes"}


def same_value(key: str, earlier: object, later: object) -> bool:
    if key in COMPRESSED and isinstance(earlier, int) and isinstance(later, int):
        return abs(later - earlier) <= max(earlier, later) // 64
    return key in VARIES or same(earlier, later)


def same(earlier: object, later: object) -> bool:
    if isinstance(earlier, dict) and isinstance(later, dict):
        return all(key in later and same_value(key, value, later[key]) for key, value in earlier.items())
    if isinstance(earlier, list) and isinstance(later, list):
        return len(earlier) == len(later) and all(map(same, earlier, later))
    return earlier == later


def answers(path):
    """Yields each command with the lines of its answer."""
    command, lines = None, []
    for line in open(path, encoding="utf-8"):
        if line.startswith("$ "):
            command, lines = line.strip(), []
        elif line.startswith("status "):
            yield command, lines + [line.strip()]
        elif not line.startswith("intarsia: "):
            lines.append(json.loads(line) if line[0] in "[{" else re.sub(r"[0-9.]+ s$", "TIME", line.strip()))


earlier, later = list(answers(sys.argv[1])), list(answers(sys.argv[2]))
different = [(a, b) for a, b in zip(earlier, later) if a[0] != b[0] or not same(a[1], b[1])]
for before, now in different:
    print(f"{before[0]}\n  before: {json.dumps(before[1])[:2000]}\n  now:    {json.dumps(now[1])[:2000]}")
sys.exit(bool(different) or not earlier or len(earlier) != len(later))
