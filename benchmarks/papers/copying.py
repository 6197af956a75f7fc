"""Check-in, check-out and clone against a synced sparse copy of the same disk."""
import os, shutil

import measure
from bench import markdown, megabytes

ROWS = {
    "copy": "`cp --sparse=always` and `sync`",
    "first": "`checkin` to an empty store",
    "derived": "`checkin` to a store that has its base",
    "checkout": "`checkout` from the collection",
    "clone": "`clone` in the collection",
}


def table(bench, collection):
    image = collection.typical()
    version = image.name + "@1"
    disk, output = collection.check_out(version), bench.scratch("output.raw")
    empty, with_base, whole = bench.scratch("empty"), bench.scratch("with-base"), bench.scratch("whole")
    for store in (empty, with_base):
        bench.run(*bench.intarsia(store, "init"))
    bench.run(*bench.intarsia(collection.store, "push", image.parent + "@1", with_base))
    shutil.copytree(collection.store, whole)

    for turn in bench.rounds:
        measure.warm(disk)
        bench.time("copy", ["sh", "-c", 'cp --sparse=always "$0" "$1" && sync "$1"', disk, output])
        os.remove(output)
        bench.time("first", bench.intarsia(bench.copy_of(empty), "checkin", disk, "image"))
        derived_from = ["--derived-from", image.parent]
        bench.time("derived", bench.intarsia(bench.copy_of(with_base), "checkin", disk, "image", *derived_from))
        bench.time("checkout", bench.intarsia(whole, "checkout", version, output))
        os.remove(output)
        bench.time("clone", bench.intarsia(whole, "clone", version, f"clone{turn}"))

    bench.run(*bench.intarsia(bench.scratch("copy"), "checkout", "image", output))
    bench.run("qemu-img", "compare", "-f", "raw", "-F", "raw", disk, output)
    rows = [
        [title, bench.seconds(what), f"{bench.median(what, 'cpu'):.2f} s", f"{bench.median(what) / bench.median('copy'):.1f}"]
        for what, title in ROWS.items()
    ]
    new = megabytes(collection.steps[version]["newBytes"])
    return (markdown(["", "Time", "CPU time", "Time / copy"], rows)
            + f"\n\n{version} has {megabytes(measure.data_bytes(disk))} of data, of which {new} were new to the collection.")
