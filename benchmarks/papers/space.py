"""The collection's size against sparse raw files, and checks that its images come back intact."""
import os, random

import debian, measure
from bench import markdown, megabytes, require

SAMPLES = 8
FSCK = {"ext4": ["e2fsck", "-fn"], "xfs": ["xfs_repair", "-n"]}


def reduction(before, after):
    return f"{megabytes(after)}: 1/{before / after:.1f}, {100 * (1 - after / before):.1f}% less"


def of_collection(bench, collection):
    steps = [step for step in collection.steps.values() if step]
    stats = bench.json(collection.store, "stats")
    require(stats["versions"] == len(steps), "the store has versions that its journal lacks; build a new collection")
    rows = []
    for stage, end in {step["stage"]: end for end, step in enumerate(steps, 1)}.items():
        data = sum(step["dataBytes"] for step in steps[:end])
        distinct = sum(step["newBytes"] + step["metadataBytes"] for step in steps[:end])
        stored = steps[end - 1]["storeBytes"] or stats["storedBytes"]  # the last step may have found no updates
        rows.append([("and " if rows else "") + stage, end, megabytes(data), reduction(data, distinct), reduction(data, stored)])
    direct = sum(1 for image in collection.derived if image.parent in (base.name for base in collection.bases))
    return (markdown(["", "Versions", "Sparse raw files", "Deduplicated", "Deduplicated and compressed"], rows)
            + f"\n\n{stats['images']} images, of which {direct} are derived directly from a base.")


def of_restored_images(bench, collection):
    bench.run(*bench.intarsia(collection.store, "verify"))
    file_systems = {image.name: image.file_system for image in collection.images}
    bases = [base.name + "@1" for base in collection.bases]
    edited = [version for version, step in collection.steps.items() if step and version not in bases]
    rows = []
    for version in bases + random.Random(3).sample(edited, min(SAMPLES, len(edited))):
        step, disk = collection.steps[version], collection.check_out(version)
        allocated = measure.data_bytes(disk)
        if version in bases:
            require(measure.sha256(disk) == step["sha256"], f"{version} differs from the disk that was checked in")
        else:
            require_intact(bench, version, disk, file_systems[step["image"]])
        check = "same SHA-256" if version in bases else "fsck, `dpkg --verify`"
        rows.append([version, megabytes(step["dataBytes"]), megabytes(allocated), check])
        os.remove(disk)
    return "`verify` found no damage.\n\n" + markdown(["Version", "Counted as", "Allocated by its check-out", "Passed"], rows)


def require_intact(bench, version, disk, file_system):
    """An edited version never existed as a file, so the file system's checker and dpkg's checksums judge it."""
    with bench.loop_device(disk, debian.PARTITION_OFFSET) as device:
        bench.run(*FSCK[file_system], device)
        with bench.mounted(device, "ro") as root:
            differences = bench.run("chroot", root, "dpkg", "--verify").splitlines()
    wrong = [line for line in differences if " c /" not in line]  # configuration files may differ
    require(not wrong, f"{version} has files that differ from their packages: {wrong[:5]}")
