"""The places where people wait, each beside its reference: see ../README.md"""
import argparse, os, subprocess, sys, tempfile

import checkin, cluster, commit, directory, layers, measure, nbdcopy, report
from bench import Bench

# What measures them, and its rows: name, title, aim.
GROUPS = {
    layers: [("layer-store", "store a layer", "80 % less"), ("layer-write", "write a layer", "86 % less")],
    directory: [("directory-write", "live directory: writing", "1.2"), ("directory-read", "live directory: reading back", "1.5")],
    cluster: [("cluster", "a command on a cluster: processor time", "+ 0.2 s")],
    nbdcopy: [("nbdcopy", "`nbdcopy` of a disk that nobody has read", "1.3")],
    checkin: [("first", "first check-in", "0.60"), ("similar", "check-in of a similar image", "0.60")],
    commit: [("commit", "`commit` of 1 MiB", "0.5 s")],
}
NAMES = [name for rows in GROUPS.values() for name, _, _ in rows]


def arguments():
    parser = argparse.ArgumentParser(prog="waits.sh")
    parser.add_argument("first", type=os.path.abspath, metavar="FIRST.raw")
    parser.add_argument("second", type=os.path.abspath, metavar="SECOND.raw")
    parser.add_argument("--only", type=lambda text: text.split(","), default=NAMES, metavar="ROW,...", help=", ".join(NAMES))
    parser.add_argument("--rounds", type=int, default=3, metavar="N", help="figures are their medians (default 3)")
    parser.add_argument("--directory", default="/var/tmp", help="for stores and copies (default /var/tmp)")
    args = parser.parse_args()
    if not set(args.only) <= set(NAMES) or args.rounds < 1:
        parser.error("there is one round at least, and the rows are " + ", ".join(NAMES))
    return args


def main():
    args = arguments()
    sizes = " and ".join(f"{os.path.getsize(image) / 1e6:,.0f}" for image in (args.first, args.second))
    print(f"Images of {sizes} MB, rounds: {args.rounds}. Machine: {report.machine()}.\n")
    print("| row | reference | figure | aim | command |\n|---|---|--:|--:|---|", flush=True)
    status = 0
    for group, rows in GROUPS.items():
        rows = [row for row in rows if row[0] in args.only]
        if not rows:
            continue
        with tempfile.TemporaryDirectory(prefix="intarsia-waits.", dir=args.directory) as work:
            bench = Bench(args, work)
            try:
                found = group.rows(bench)
            except (measure.Failed, OSError, subprocess.CalledProcessError) as failure:
                print(bench.last_words(), failure, sep="\n", file=sys.stderr)
                found, status = {}, 1
        for name, title, aim in rows:
            reference, figure = found.get(name, ("", "failed"))
            print(f"| {title} | {reference} | {figure} | {aim} | `--only {name}` |", flush=True)
    return status


sys.exit(main())
