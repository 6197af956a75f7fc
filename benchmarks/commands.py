#!/usr/bin/env python3
"""Times every command through each interface that offers it, in a small and in a large store, and prints the ratios to a reference.

results/commands.md explains the method. Needs root, Git, rclone, qemu-img, sshd, PostgreSQL and minio.
The times of each measurement go to standard error. If one fails, the others continue, and the exit status is 1.
"""
import argparse
import contextlib
import functools
import itertools
import math
import os
import re
import shutil
import statistics
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from cluster import COMMAND
from commandtable.clocks import await_idle_servers, cpu_seconds
from commandtable.interfaces import NAMES, RESIDENT, Action, Interfaces, execute, offers
from commandtable.library import Failed
from commandtable.rows import NOT_TIMED, Row, groups
from commandtable.stores import SIZES, make_advisories, prepare_cluster, prepare_local, run, working_copy

MAX_REPETITIONS = 5
LEAST_RESIDENT_SECONDS = 3  # of repetitions; the first call in a JVM loads classes, which its reference does not include
LEAST_REFERENCE_SECONDS = 0.01  # nobody notices less

Ratios = dict[tuple[str, str, str], float]  # by row, interface and size; infinite after a failure


def require_every_command() -> None:
    commands = set(re.findall(r"^  ([a-z][a-z-]*) ", run(COMMAND, "help", "--all").partition("\nTerms:")[0], re.MULTILINE))
    known = {row.label.split()[0].rstrip(",") for group in groups() for row in group} | NOT_TIMED.keys()
    if commands != known:
        sys.exit(f"commandtable/rows.py and the program differ in these commands: {', '.join(sorted(commands ^ known))}")


class Bench:
    def __init__(self, data: Path, interfaces: Interfaces, clock: Callable[[], float], seconds: float) -> None:
        self._data, self._interfaces, self._clock, self._seconds = data, interfaces, clock, seconds
        self._numbers = itertools.count()

    def _time(self, action: Action) -> float:
        start = self._clock()
        action()
        return self._clock() - start

    def _repetitions(self, least_seconds: float = 0) -> Iterator[None]:
        end = self._clock() + max(self._seconds, least_seconds)
        for _ in range(MAX_REPETITIONS):
            yield
            if self._clock() > end:
                return

    def _set_up(self, row: Row) -> Callable[[str], str]:
        """Returns the function that fills in the row's texts."""
        out, number = self._data / "out", next(self._numbers)
        shutil.rmtree(out, ignore_errors=True)
        out.mkdir()

        def fill(text: str) -> str:
            return text.format(n=number, out=out, data=self._data, url=self._interfaces.url)

        if row.before:
            execute(["sh", "-c", fill(row.before)])
        return fill

    def overhead(self, name: str) -> float:
        return statistics.median(self._time(lambda: self._interfaces.overhead(name)) for _ in range(MAX_REPETITIONS))

    def peer(self, row: Row) -> float:
        def once(script: str) -> float:
            words = ["sh", "-c", self._set_up(row)("cd {data}/git && " + script)]
            return self._time(lambda: execute(words))

        return statistics.median_low(once(row.peer.script) for _ in self._repetitions()) if row.peer else 0

    def group(self, rows: tuple[Row, ...], name: str) -> dict[Row, float]:
        times: dict[Row, list[float]] = {row: [] for row in rows}
        for _ in self._repetitions(LEAST_RESIDENT_SECONDS if name in RESIDENT else 0):
            for row in rows:
                times[row].append(self._time(self._interfaces.action(name, row, self._set_up(row))))
        return {row: statistics.median_low(times[row]) for row in rows if offers(name, row)}


def measure(size: str, options: argparse.Namespace) -> Ratios:
    ratios: Ratios = {}
    with contextlib.ExitStack() as stack:
        data = stack.enter_context(working_copy(options.directory / "local", size, prepare_local))
        make_advisories(data / "advisories")
        cluster = stack.enter_context(working_copy(options.directory / "cluster", size, prepare_cluster)) if "cluster" in options.interfaces else None
        bench = Bench(data, Interfaces(data, cluster, options.interfaces, stack), cpu_seconds if options.cpu else time.perf_counter, options.seconds)
        await_idle_servers()
        overhead = {name: bench.overhead(name) for name in options.interfaces}
        for rows in groups():
            if not any(re.search(options.only, row.label) and (size == "small" or not row.is_small_only) for row in rows):
                continue
            peer = functools.cache(bench.peer)
            for name in (name for name in options.interfaces if any(offers(name, row) for row in rows)):
                try:
                    for row, seconds in bench.group(rows, name).items():
                        reference = max(LEAST_REFERENCE_SECONDS, overhead[name] + peer(row))
                        ratios[row.label, name, size] = seconds / reference
                        print(f"{size:6}{name:8}{row.label:24}{seconds:8.3f} s /{reference:7.3f} s", file=sys.stderr)
                except Failed as failure:
                    ratios[rows[0].label, name, size] = math.inf
                    print(f"{size:6}{name:8}{failure}", file=sys.stderr)
    return ratios


def print_table(ratios: Ratios, names: list[str], sizes: list[str]) -> None:
    def cell(label: str, name: str) -> str:
        found = [ratios[label, name, size] for size in sizes if (label, name, size) in ratios]
        return " / ".join(f"{ratio:.1f}" if ratio < 9.95 else f"{ratio:.0f}" if ratio < math.inf else "failed" for ratio in found)

    peers = {row.label: row.peer.label if row.peer else "" for group in groups() for row in group}
    print(f"| Command | Peer | {' | '.join(names)} |\n|---|---|{'--:|' * len(names)}")
    for label in dict.fromkeys(key[0] for key in sorted(ratios, key=lambda key: -ratios[key])):
        command, comma, remark = label.partition(",")
        print(f"| `{command}`{comma}{remark} | {peers[label]} | {' | '.join(cell(label, name) for name in names)} |")
    print("\n| Not timed | Reason |\n|---|---|")
    for reason in dict.fromkeys(NOT_TIMED.values()):
        print(f"| {', '.join(f'`{command}`' for command in NOT_TIMED if NOT_TIMED[command] == reason)} | {reason} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=lambda text: Path(text).resolve(), help="keeps the prepared stores for later runs")
    parser.add_argument("--only", default="", metavar="PATTERN", help="a regular expression that selects rows")
    parser.add_argument("--interfaces", nargs="+", choices=NAMES, default=list(NAMES))
    parser.add_argument("--sizes", nargs="+", choices=SIZES, default=list(SIZES))
    parser.add_argument("--seconds", type=float, default=0.3, help=f"repeat a measurement for this long, up to {MAX_REPETITIONS} times")
    parser.add_argument("--cpu", action="store_true", help="compare the CPU time of all processes but PostgreSQL, instead of the wall time")
    options = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin"
    os.environ.update({f"XDG_{kind}_HOME": str(options.directory / "local/home" / kind) for kind in ("CACHE", "CONFIG", "DATA", "STATE")})
    require_every_command()
    ratios = {key: ratio for size in options.sizes for key, ratio in measure(size, options).items()}
    print_table(ratios, options.interfaces, options.sizes)
    sys.exit(math.inf in ratios.values())


if __name__ == "__main__":
    main()
