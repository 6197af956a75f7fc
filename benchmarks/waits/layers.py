"""The second disk as a layer on the first one, beside the whole disk as qcow2."""
import os, shutil

import measure


def rows(bench):
    chain, whole, other = bench.path("chain"), bench.path("whole.qcow2"), bench.path("other")
    layer = bench.path("chain", "second@1.qcow2")
    store, based = bench.store_with("store", bench.first), bench.path("based")
    shutil.copytree(store, based)
    bench.prepare(bench.intarsia(store, "checkin", bench.second, "second", "--derived-from", "first"))
    bench.prepare(bench.intarsia(store, "checkout", "first", chain, "--layers"))
    for _ in bench.rounds:
        bench.time("write layer", bench.intarsia(store, "checkout", "second", chain, "--layers"))
        bench.time("write whole", bench.intarsia(store, "checkout", "second", whole, "--format", "qcow2"))
        bench.require_same(layer, bench.second, "qcow2")

        bench.prepare(bench.intarsia(other, "init"))
        measure.warm(whole)
        bench.time("store whole", bench.intarsia(other, "checkin", whole, "second"))
        shutil.rmtree(other)
        shutil.copytree(based, other)
        measure.warm(layer)
        bench.time("store layer", bench.intarsia(other, "checkin", layer, "second", "--backing", "first"))
        shutil.rmtree(other)

        share = os.path.getsize(layer) / os.path.getsize(whole)
        os.remove(layer)
        os.remove(whole)

    def row(verb):
        less = 100 * (1 - bench.ratio(verb + " layer", verb + " whole"))
        return f"the whole disk: {bench.median(verb + ' whole'):.2f} s; the layer has {100 * share:.0f} % of its bytes", f"{less:.0f} % less"

    return {"layer-store": row("store"), "layer-write": row("write")}
