#!/bin/sh
# deploy.sh FIRST SECOND [--rounds N]: makes a file with the disk of one version that of the next: by `checkout`, and by `deploy` with its note
# and without it, in turn; medians. Each disk is compared with its image. --directory says where stores and disks are (default: the temporary one).
# Targets: 20% of checkout's time with the note, and 50% without it.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
PYTHONPATH=$home/benchmarks/peers exec python3 -B - "${INTARSIA_COMMAND:-$home/intarsia}" "$@" <<'PYTHON'
import argparse, json, os, statistics, subprocess, sys, tempfile
import measure
parser = argparse.ArgumentParser(prog="deploy.sh")
parser.add_argument("first")
parser.add_argument("second")
parser.add_argument("--rounds", type=int, default=3)
parser.add_argument("--directory")
args = parser.parse_args(sys.argv[2:])
BLOCK = 4096
samples, written = {}, {}

def difference():
    """Bytes of the blocks that differ."""
    count = 0
    with open(args.first, "rb") as first, open(args.second, "rb") as second:
        while step := second.read(BLOCK << 8):
            there = first.read(BLOCK << 8)
            if step != there:
                count += sum(step[at:at + BLOCK] != there[at:at + BLOCK] for at in range(0, len(step), BLOCK))
    return count * BLOCK

with tempfile.TemporaryDirectory(prefix="intarsia-deploy.", dir=args.directory) as work:
    store, disk, log = (os.path.join(work, name) for name in ("store", "disk.raw", "log"))

    def run(what, *words):
        open(log, "wb").close()
        sample = measure.run([sys.argv[1], "--store", store, "--json", *words], None, log)
        if what:
            samples.setdefault(what, []).append(sample)
            with open(log, encoding="utf-8") as lines:
                text = lines.read()
            written[what] = json.JSONDecoder().raw_decode(text, text.index("\n{") + 1)[0]["writtenBytes"]
            subprocess.run(["cmp", disk, args.second], check=True)

    run(None, "init")
    run(None, "checkin", args.first, "disk")
    run(None, "checkin", args.second, "disk")
    measure.warm(store)
    for _ in range(args.rounds):
        run("checkout", "checkout", "disk@2", disk)
        os.remove(disk)
        run(None, "deploy", "disk@1", disk)
        run("deploy", "deploy", "disk@2", disk)
        run(None, "deploy", "disk@1", disk)
        os.remove(disk + ".intarsia")
        run("deploy without a note", "deploy", "disk@2", disk)
        os.remove(disk)
        os.remove(disk + ".intarsia")

print(f"{difference() / 1e6:.0f} MB of blocks differ.\n")
print("| | s | CPU s | MB written | time / checkout |\n|---|--:|--:|--:|--:|")
whole = statistics.median(each.wall for each in samples["checkout"])
for what, runs in samples.items():
    wall, cpu = (statistics.median(getattr(each, kind) for each in runs) for kind in ("wall", "cpu"))
    print(f"| {what} | {wall:.2f} | {cpu:.2f} | {written[what] / 1e6:.0f} | {wall / whole:.0%} |")
PYTHON
