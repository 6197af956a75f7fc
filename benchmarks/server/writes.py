"""Saves each range that was written to a qcow2 overlay as a file that is named after its offset.

usage: writes.py OVERLAY.qcow2 ITS-RAW-EXPORT DIRECTORY
"""

import json
import subprocess
import sys
from pathlib import Path

MERGE_LIMIT_BYTES = 4 << 20


def written_ranges(overlay: str) -> list[range]:
    ranges: list[range] = []
    for extent in json.loads(subprocess.check_output(["qemu-img", "map", "-U", "--output=json", overlay])):
        if extent["depth"] == 0:
            start, stop = extent["start"], extent["start"] + extent["length"]
            if ranges and ranges[-1].stop == start and len(ranges[-1]) < MERGE_LIMIT_BYTES:
                start = ranges.pop().start
            ranges.append(range(start, stop))
    return ranges


def main(overlay: str, export: str, directory: str) -> None:
    ranges = written_ranges(overlay)
    with open(export, "rb") as disk:
        for written in ranges:
            disk.seek(written.start)
            Path(directory, str(written.start)).write_bytes(disk.read(len(written)))
    print(f"the day changed {sum(map(len, ranges)) >> 20} MiB in {len(ranges)} ranges", file=sys.stderr)


if __name__ == "__main__":
    main(*sys.argv[1:])
