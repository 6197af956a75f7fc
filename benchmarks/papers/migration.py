"""Converts every image from a Xen guest to a KVM guest with one `edit --all`, in a copy of the collection."""
import hashlib

import measure
from bench import markdown, megabytes, require

TO_KVM = """set -e
sed -i -e s,/dev/xvd,/dev/vd, -e s,console=hvc0,console=ttyS0, etc/fstab boot/grub/grub.cfg
printf '%s\\n' virtio_pci virtio_blk virtio_net >>etc/initramfs-tools/modules
"""


def table(bench, collection):
    store = bench.copy_of(collection.store)
    before, size = bench.json(store, "stats"), measure.stored_bytes(store)
    bench.time("migrate", bench.intarsia(store, "edit", "--all", "--message", "for KVM", "--", "sh", "-c", TO_KVM))
    growth, after = measure.stored_bytes(store) - size, bench.json(store, "stats")

    hashes = {hit["image"]: hit["sha256"] for hit in bench.json(store, "search", "/etc/fstab", "--default-only")}
    for image in collection.images:
        expected = hashlib.sha256(f"/dev/vda1 / {image.file_system} defaults 0 1\n".encode()).hexdigest()
        require(hashes.get(image.name) == expected, f"{image.name} was not converted")

    count, seconds = after["versions"] - before["versions"], bench.median("migrate")
    data = after["dataBytes"] - before["dataBytes"]
    row = [count, f"{seconds:.0f} s", f"{seconds / count:.2f} s", megabytes(data), f"{growth / 1e6:.1f} MB"]
    return markdown(["New versions", "Time", "Per image", "As sparse raw files", "Growth of the store"], [row])
