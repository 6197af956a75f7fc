#!/usr/bin/env python3
"""backends.py DISK [RUNS]: times small edits of a Debian disk in both back ends, each beside its peer, and prints a table.

It needs root. INTARSIA_COMMAND names the program, and EARLIER another build, which is the peer on the host's kernel. The peer of the VM
is virt-customize, if it is installed. The two sides take turns, and a ratio is the median of the pairs' ratios.
"""
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PROGRAM = os.environ.get("INTARSIA_COMMAND", str(Path(__file__).resolve().parent.parent / "intarsia"))
EARLIER = os.environ.get("EARLIER")
EDITS = {
    "`edit --chroot -- touch /x`": ["--chroot", "--", "touch", "/x"],
    "`edit -- touch x`": ["--", "touch", "x"],
    "`edit --chroot`, copying 1,000 small files": ["--chroot", "--", "cp", "-r", "/opt/small", "/opt/copy"],
    "`edit`, copying 1,000 small files": ["--", "cp", "-r", "opt/small", "opt/copy"],
    "`edit`, writing 100 MB in blocks of 8 KiB": ["--", "sh", "-c", "head -c 100000000 /dev/urandom >opt/large"],
    "`edit`, writing 100 MB in blocks of 1 MB": ["--", "dd", "if=/dev/urandom", "of=opt/large", "bs=1MB", "count=100"],
}


def seconds(command: list[str]) -> float:
    start = time.monotonic()
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, capture_output=True, env=os.environ | {"LIBGUESTFS_BACKEND": "direct"})
    return time.monotonic() - start


def prepare(program: str, store: Path, disk: str) -> list[str]:
    """Returns the start of a command that edits the disk."""
    words = [program, "--store", str(store)]
    seconds([*words, "init"])
    seconds([*words, "checkin", disk, "base"])
    seconds([*words, "edit", "base", "--chroot", "--", "sh", "-c", "mkdir /opt/small; cd /opt/small; seq 100000 | split -l 100 -a 3"])
    return [*words, "edit", "base@2"]


def compare(task: str, ours: list[str], peer_name: str, peer: list[str], runs: int) -> None:
    pairs = [(seconds(ours), seconds(peer)) for _ in range(runs + 1)][1:]  # the first warms the caches
    own, other = (statistics.median(side) for side in zip(*pairs))
    print(f"| {task} | {own:.2f} s | {peer_name}: {other:.2f} s | {statistics.median(a / b for a, b in pairs):.2f} |", flush=True)


def main(disk: str, runs: int, work: Path) -> None:
    edit = prepare(PROGRAM, work / "store", disk)
    print("| Task | Intarsia | Compared with | Ratio |\n|---|--:|--:|--:|")
    if EARLIER:
        earlier = prepare(EARLIER, work / "earlier", disk)
        for task, words in EDITS.items():
            compare(f"Host's kernel: {task}", [*edit, "--backend", "host", *words], "earlier build", [*earlier, *words], runs)
    if shutil.which("virt-customize"):
        copy = str(work / "copy.raw")
        seconds(["cp", "--sparse=always", disk, copy])
        task, words = next(iter(EDITS.items()))
        peer = ["virt-customize", "--format", "raw", "--add", copy, "--run-command", "touch /x"]
        compare(f"VM: {task}", [*edit, "--backend", "vm", *words], "virt-customize", peer, min(runs, 3))


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as directory:
        main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 9, Path(directory))
