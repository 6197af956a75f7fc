"""Check-in, check-out and clone against a synced sparse copy of the same disk, with a cold and a warm page cache."""
import os, shutil

import measure
from bench import link_or_copy, markdown, megabytes

CACHES = {"cold": measure.evict, "warm": measure.warm}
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
    shutil.copytree(collection.store, whole, copy_function=link_or_copy)
    fits_in_memory = 3 * measure.data_bytes(disk) < os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    caches = list(CACHES) if fits_in_memory else ["cold"]

    def time(cache, what, command, *inputs):
        for each in inputs:
            CACHES[cache](each)
        bench.time((cache, what), command)

    for turn in bench.rounds:
        for cache in caches:
            time(cache, "copy", ["sh", "-c", 'cp --sparse=always "$0" "$1" && sync "$1"', disk, output], disk)
            os.remove(output)
            store = bench.copy_of(empty)
            time(cache, "first", bench.intarsia(store, "checkin", disk, "image"), disk, store)
            store = bench.copy_of(with_base)
            time(cache, "derived", bench.intarsia(store, "checkin", disk, "image", "--derived-from", image.parent), disk, store)
            time(cache, "checkout", bench.intarsia(whole, "checkout", version, output), whole)
            os.remove(output)
            time(cache, "clone", bench.intarsia(whole, "clone", version, f"{cache}{turn}"), whole)

    bench.run(*bench.intarsia(store, "checkout", "image", output))
    bench.run("qemu-img", "compare", "-f", "raw", "-F", "raw", disk, output)
    new = megabytes(collection.steps[version]["newBytes"])
    summary = f"{version} has {megabytes(measure.data_bytes(disk))} of data, of which {new} were new to the collection."
    return "\n\n".join([*(times(bench, cache) for cache in caches), summary])


def times(bench, cache):
    copy = bench.median((cache, "copy"))
    rows = [
        [title, bench.seconds((cache, what)), f"{bench.median((cache, what), 'cpu'):.2f} s", f"{bench.median((cache, what)) / copy:.1f}"]
        for what, title in ROWS.items()
    ]
    return markdown([f"{cache.capitalize()} page cache", "Time", "CPU time", "Time / copy"], rows)
