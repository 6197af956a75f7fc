"""A commit of a live image whose ext4 file system got a file of 1 MiB, beside the start of a command."""
import os, subprocess

import measure

MIB, BLOCK = 1 << 20, 4096


def ext4_offset(image):
    """Partitions begin at multiples of 1 MiB."""
    with open(image, "rb") as file:
        for offset in range(0, os.path.getsize(image), MIB):
            if os.pread(file.fileno(), 2, offset + 1080) == b"\x53\xef":
                return offset
    raise measure.Failed(image + " has no ext4 file system")


def writes(bench, before, after):
    """Options with which qemu-io writes the blocks that differ, as a guest would."""
    options = []
    with open(before, "rb") as old, open(after, "rb") as new:
        while block := new.read(BLOCK):
            if block != old.read(BLOCK):
                name = bench.path(f"block{len(options)}")
                with open(name, "wb") as file:
                    file.write(block)
                options += ["-c", f"write -s {name} {new.tell() - len(block)} {len(block)}"]
    return options


def rows(bench):
    store, changed, content, out = bench.store_with("store", bench.first), bench.path("changed"), bench.path("content"), bench.path("out")
    for number in bench.rounds:
        with open(content, "wb") as file:
            file.write(os.urandom(MIB))
        bench.prepare(["cp", "--sparse=always", bench.first, changed])
        bench.prepare(["debugfs", "-w", "-R", f"write {content} added", f"{changed}?offset={ext4_offset(changed)}"])
        vm = f"vm{number}"
        bench.prepare(bench.intarsia(store, "clone", "first@1", vm))
        with bench.served(store, "live/" + vm) as address:
            bench.prepare(["qemu-io", "-f", "raw", "-t", "writeback", *writes(bench, bench.first, changed), "-c", "flush", address])
        os.remove(changed)
        bench.time("commit", bench.intarsia(store, "commit", vm))
        bench.time("start", bench.intarsia(store, "list"))
        with open(out, "wb") as file:
            subprocess.run(bench.intarsia(store, "cat", "first:/added"), check=True, stdout=file)
        bench.prepare(["cmp", out, content])
    return {"commit": (f"`list`: {bench.median('start'):.2f} s", f"{bench.median('commit'):.2f} s")}
