"""Patching with `edit` against the route without a virtual mount: check out, mount, patch and check in."""
import functools, os

import debian
from bench import markdown, megabytes, require
from collection import PATCH_PACKAGE

# Runs in its own namespaces. Arguments: program, store, disk, mount point, offset, and the command.
BY_CHECK_OUT = """set -e
program=$0 store=$1 disk=$2 root=$3 offset=$4
shift 4
"$program" --store "$store" checkout image "$disk" --no-sync
mount -o "loop,offset=$offset" "$disk" "$root"
mount -t proc proc "$root/proc"
mount -t tmpfs tmpfs "$root/run"
printf '#!/bin/sh\\nexit 101\\n' >"$root/usr/sbin/policy-rc.d"
chmod +x "$root/usr/sbin/policy-rc.d"
chroot "$root" "$@"
rm "$root/usr/sbin/policy-rc.d"
umount --recursive "$root"
"$program" --store "$store" checkin "$disk" image
"""


def small_changes(bench, collection):
    return table(bench, collection, lambda apt: {
        "Change a configuration file": ["sed", "-i", "$aPasswordAuthentication no", "/etc/ssh/sshd_config"],
        f"Install `{PATCH_PACKAGE}`": apt("install", PATCH_PACKAGE),
    })


def security_updates(bench, collection):
    require(collection.steps[collection.bases[0].name + "@2"], "the first base has no security updates")
    return table(bench, collection, lambda apt: {"Apply the security updates": apt("upgrade")})


def table(bench, collection, patches):
    """`patches` takes a function that returns a command for apt-get, and returns the commands by their titles."""
    base = collection.bases[0]
    original, disk, root = bench.scratch("original"), bench.scratch("disk.raw"), bench.scratch("root")
    os.mkdir(root)
    bench.run(*bench.intarsia(original, "init"))
    bench.run(*bench.intarsia(collection.store, "push", base.name + "@1", original, "--as", "image"))

    def state(store):
        packages = {(package["name"], package["version"]) for package in bench.json(store, "packages", "image")}
        return packages, bench.run(*bench.intarsia(store, "cat", "image:/etc/ssh/sshd_config"))

    before, rows = state(original), []
    with debian.apt_commands(bench, sync=True) as (apt, access):
        for title, command in patches(functools.partial(apt, base.suite)).items():
            for turn in bench.rounds:
                store = bench.copy_of(original)
                bench.time((title, "edit"), bench.intarsia(store, "edit", "image", "--chroot", *access, "--", *command))
                if turn == 0:
                    after = state(store)
                store = bench.copy_of(original)
                arguments = [bench.program, store, disk, root, str(debian.PARTITION_OFFSET), *command]
                namespaces = ["unshare", "--mount", "--pid", "--fork", "--mount-proc"]
                bench.time((title, "check-out"), [*namespaces, "sh", "-c", BY_CHECK_OUT, *arguments])
                os.remove(disk)
            require(before != after == state(store), f"{title}: the two routes did not make the same change")
            speedup = bench.median((title, "check-out")) / bench.median((title, "edit"))
            rows.append([title, len(after[0] - before[0]), *(bench.seconds((title, way)) for way in ("check-out", "edit")), f"{speedup:.1f}"])
    return (markdown(["Patch", "Packages", "Check out, patch, check in", "`edit`", "Speedup"], rows)
            + f"\n\n{base.name}@1 has {megabytes(collection.steps[base.name + '@1']['dataBytes'])} of data.")
