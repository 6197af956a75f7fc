"""Processor time of commands with next to no work, on a cluster and in a directory. The check-in needs database and bucket."""
import os
from contextlib import closing

from bucket import Bucket
from database import Database
from node import Store

RUNS_OF_A_ROUND = 3


def rows(bench):
    disk = bench.path("disk")
    with closing(Bucket()) as bucket, closing(Database()) as database:
        stores = {"cluster": Store(bench.program, bucket, database, bench.work).host("host"), "directory": bench.path("store")}
        for store in stores.values():
            bench.prepare(bench.intarsia(store, "init"))
        for _ in range(RUNS_OF_A_ROUND * len(bench.rounds)):
            with open(disk, "wb") as file:
                file.write(os.urandom(4096))
            for kind, store in stores.items():
                bench.time(("checkin", kind), bench.intarsia(store, "checkin", disk, "small"))
                bench.time(("list", kind), bench.intarsia(store, "list"))

    def more(command):
        return f"+ {bench.median((command, 'cluster'), 'cpu') - bench.median((command, 'directory'), 'cpu'):.2f} s"

    listing, checkin = (bench.median((command, "directory"), "cpu") for command in ("list", "checkin"))
    reference = f"in a directory: `list` {listing:.2f} s, a check-in of 4 KiB {checkin:.2f} s"
    return {"cluster": (reference, f"{more('list')}, {more('checkin')}")}
