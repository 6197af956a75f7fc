"""A copy from a server that has just started, beside a check-out. Both write to memory, so that neither waits for a sync."""
import os, tempfile


def rows(bench):
    store = bench.store_with("store", bench.first)
    with tempfile.TemporaryDirectory(prefix="intarsia-waits.", dir="/dev/shm") as memory:
        out = os.path.join(memory, "out")

        def copy(what, command):
            bench.time(what, command)
            bench.require_same(out, bench.first)
            os.remove(out)

        for _ in bench.rounds:
            copy("checkout", bench.intarsia(store, "checkout", "first", out))
            with bench.served(store, "first") as address:
                copy("cold", ["nbdcopy", address, out])
                copy("again", ["nbdcopy", address, out])
    reference = f"`checkout`: {bench.median('checkout'):.2f} s; a second copy takes {bench.ratio('again', 'checkout'):.1f} of that"
    return {"nbdcopy": (reference, f"{bench.ratio('cold', 'checkout'):.1f}")}
