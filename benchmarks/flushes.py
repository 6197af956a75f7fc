#!/usr/bin/env python3
"""flushes.py EARLIER RESULTS.md [--rounds 3]: a node's flushed writes against those of Ceph RBD, and its reads against an earlier release.

EARLIER is the program of that release. fio is the client of all three, and writes random data to disks that are already
full. PostgreSQL has a synchronous standby, and Ceph three replicas. All data is in TMPDIR, which must be on a disk. Takes three minutes.
Needs fio, PostgreSQL, ceph-mon, ceph-osd and ceph-common, and `minio` on the PATH.
"""
import argparse
import contextlib
import json
import os
import random
import signal
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from boots.database import Database
from ceph import Ceph
from cluster import COMMAND, Host, start_minio

MIB = 1 << 20
LARGE_MIB, SMALL_MIB = 128, 8
VMS = [f"vm{number}" for number in range(20)]
FLUSHED = "--rw=randwrite --bs=8k --fsync=1 --time_based --runtime=2"

# The options with which fio reaches a disk.
System = Callable[[str], list[str]]


class Task(NamedTuple):
    title: str
    disks: list[str]
    options: str


READS = [
    Task("Read 1 MiB in sequence", ["read"], "--rw=read --bs=1m --loops=3"),
    Task("Read 8 KiB at random", ["read"], "--rw=randread --bs=8k --time_based --runtime=1"),
]
WRITES = [
    Task("Write 8 KiB at random, and flush", ["write"], FLUSHED),
    Task(f"The same, in each of {len(VMS)} VMs at once", VMS, FLUSHED),
    Task("Write 1 MiB in sequence, and flush", ["write"], "--rw=write --bs=1m --fsync=1 --time_based --runtime=1"),
    Task(f"Write 1 MiB in sequence, and flush after {LARGE_MIB} MiB", ["write"], "--rw=write --bs=1m --iodepth=4 --end_fsync=1"),
]


def start_intarsia(program: str, directory: Path, templates: dict[Path, list[str]], stack: contextlib.ExitStack) -> System:
    directory.mkdir()
    database = stack.enter_context(contextlib.closing(Database(durable=True)))
    host = Host(directory / "host", start_minio(directory, stack), database, program)
    host.run("init")
    for template, disks in templates.items():
        host.run("checkin", str(template), template.stem)
        for disk in disks:
            host.run("clone", template.stem, disk)
    host.start_node(stack)
    return lambda disk: ["--ioengine=nbd", f"--uri=nbd+unix:///live/{disk}?socket={host.socket}"]


def start_ceph(directory: Path, templates: dict[Path, list[str]], stack: contextlib.ExitStack) -> System:
    ceph = Ceph(directory, stack)
    os.environ["CEPH_CONF"] = str(ceph.configuration)
    for template, disks in templates.items():
        for disk in disks:
            ceph.run("rbd", "import", "--no-progress", str(template), disk)
    return lambda disk: ["--ioengine=rbd", "--pool=rbd", f"--rbdname={disk}"]


def millis_per_request(system: System, task: Task, seed: int, report: Path) -> float:
    """The mean over all disks, including the flushes."""
    jobs = [word for disk in task.disks for word in (f"--name={disk}", *system(disk))]
    subprocess.run(["fio", "--thread", "--refill_buffers", f"--randseed={seed}", "--output-format=json", f"--output={report}",
                    *task.options.split(), *jobs], check=True, timeout=60, stdout=subprocess.DEVNULL)
    text = report.read_text()
    sides = [job[side] for job in json.loads(text[text.index("{"):])["jobs"] for side in ("read", "write")]
    return float(sum(side["runtime"] for side in sides) / sum(side["total_ios"] for side in sides))


def compare(ours: System, other: System, task: Task, rounds: int, report: Path) -> tuple[float, float]:
    """The medians of both systems, which take turns. The first two rounds only warm them up."""
    def run(system: System) -> float:
        os.sync()
        return millis_per_request(system, task, random.getrandbits(31), report)

    first, second = zip(*[(run(ours), run(other)) for _ in range(2 + rounds)][2:])
    return statistics.median(first), statistics.median(second)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("earlier")
    parser.add_argument("results", type=Path)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))  # stops the servers too
    random.seed(1)
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="intarsia-flushes.")))
        large, small = directory / "large.raw", directory / "small.raw"
        large.write_bytes(random.randbytes(LARGE_MIB * MIB))
        small.write_bytes(random.randbytes(SMALL_MIB * MIB))
        ours = start_intarsia(COMMAND, directory / "new", {large: ["read", "write"], small: VMS}, stack)
        lines = ["| Time per request | Intarsia | Compared with | Ratio |", "|---|--:|--:|--:|"]
        print(*lines, sep="\n", flush=True)

        def add_rows(name: str, other: System, tasks: list[Task]) -> None:
            for task in tasks:
                first, second = compare(ours, other, task, options.rounds, directory / "fio.json")
                lines.append(f"| {task.title} | {first:.3f} ms | {name}: {second:.3f} ms | {first / second:.2f} |")
                print(lines[-1], flush=True)
                options.results.write_text("\n".join(lines) + "\n")

        with contextlib.ExitStack() as servers:
            add_rows("earlier release", start_intarsia(options.earlier, directory / "earlier", {large: ["read"]}, servers), READS)
        add_rows("Ceph RBD", start_ceph(directory / "ceph", {large: ["write"], small: VMS}, stack), WRITES)


main()
