#!/usr/bin/env python3
"""useful-cores.py DISK.raw [PROCESSORS]: how many cores check-in, verify, push and check-out could keep busy.

The JVM is told that it has PROCESSORS (default 16), so it divides the work as it would on a large host. A command takes at least as long
as its busiest thread plus the garbage collection pauses, which stop all threads. Its CPU time divided by that sum is an upper bound for
its speed-up. The figures are CPU times, so the machine may be small or busy.
Targets: 12 of 16 cores for a first check-in, and 10 for verify.
"""
import os, re, subprocess, sys, tempfile, time
from pathlib import Path

INTARSIA = os.environ.get("INTARSIA_COMMAND", str(Path(__file__).resolve().parent.parent / "intarsia"))
COLLECTOR = "VM Thread"  # runs the serial collector's pauses
POLL_SECONDS = 0.05


def sample(pid, threads):
    """Updates the name and CPU seconds of each live thread. Threads that have ended keep their last sample."""
    for task in Path(f"/proc/{pid}/task").iterdir():
        try:
            threads[task.name] = ((task / "comm").read_text().strip(), int((task / "schedstat").read_text().split()[0]) / 1e9)
        except OSError:
            continue  # the thread has just ended


def measure(processors, store, *arguments):
    options = f"{os.environ.get('JAVA_TOOL_OPTIONS', '')} -XX:ActiveProcessorCount={processors}"
    with tempfile.TemporaryFile("w+") as log:
        child = subprocess.Popen([INTARSIA, "--store", store, *arguments], env={**os.environ, "JAVA_TOOL_OPTIONS": options}, stdout=log, stderr=log)
        threads = {}
        while True:
            sample(child.pid, threads)
            pid, status, usage = os.wait4(child.pid, os.WNOHANG)
            if pid:
                break
            time.sleep(POLL_SECONDS)
        if status:
            log.seek(0)
            sys.exit(f"{arguments[0]} failed: {log.read()}")
    total = usage.ru_utime + usage.ru_stime
    pauses = sum(seconds for name, seconds in threads.values() if name == COLLECTOR)
    busiest, name = max((seconds, name) for name, seconds in threads.values() if name != COLLECTOR)
    name = "main" if name == "java" else re.sub(r"-\d+$", "", name)
    print(f"{arguments[0]}: the busiest thread is {name}", file=sys.stderr)  # it varies between runs, which median.py would refuse
    print(f"| {arguments[0]} | {total:.1f} | {busiest:.2f} | {pauses:.2f} | {total / (busiest + pauses):.1f} | {usage.ru_maxrss // 1024} |", flush=True)


def main():
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    disk, processors = sys.argv[1], int(sys.argv[2]) if len(sys.argv) == 3 else 16
    with tempfile.TemporaryDirectory() as work:
        store, copy = f"{work}/store", f"{work}/copy"
        for each in (store, copy):
            subprocess.run([INTARSIA, "-q", "--store", each, "init"], check=True, stdout=subprocess.DEVNULL)
        print("| | CPU: s | busiest thread: s | GC pauses: s | useful cores | peak memory: MiB |\n|---|--:|--:|--:|--:|--:|")
        measure(processors, store, "checkin", disk, "disk")
        measure(processors, store, "verify")
        measure(processors, store, "push", "disk", copy)
        measure(processors, copy, "checkout", "disk", f"{work}/out.raw")
        subprocess.run(["cmp", disk, f"{work}/out.raw"], check=True)


main()
