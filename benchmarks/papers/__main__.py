"""Measures the claims of the papers in docs/papers.md. Each part prints a Markdown table."""
import argparse, contextlib, os, shutil, subprocess, sys, tempfile

import collection, copying, delegated, measure, migration, patching, report, space
from bench import MARKER, Bench

PARTS = {
    "build": (None, "only build the collection"),
    "space": (space.of_collection, "Space for the collection"),
    "restore": (space.of_restored_images, "Restored images"),
    "copy": (copying.table, "Check-in, check-out and clone against a disk copy"),
    "patch": (patching.small_changes, "Offline patching"),
    "updates": (patching.security_updates, "Offline security updates"),
    "migrate": (migration.table, "One change in every image"),
    "layers": (delegated.layers, "Layers"),
    "live": (delegated.live_directory, "The live directory"),
}
PACKAGES = {
    "mmdebstrap": "mmdebstrap",
    "sfdisk": "fdisk",
    "mkfs.ext4": "e2fsprogs",
    "mkfs.xfs": "xfsprogs",
    "qemu-img": "qemu-utils",
    "openssl": "openssl",
    "bc": "bc",
}


def arguments():
    parser = argparse.ArgumentParser(
        prog="papers.sh",
        formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog="parts:\n" + "\n".join(f"  {name:8} {title}" for name, (_, title) in PARTS.items()))
    parser.add_argument("parts", nargs="*", metavar="PART", help="default: all")
    parser.add_argument("--keep", metavar="DIR", help="build the collection in DIR, or resume with the one there")
    parser.add_argument("--images", type=int, default=100, metavar="N", help="images in a new collection (default 100)")
    parser.add_argument("--fill", action="append", default=[], type=os.path.abspath, metavar="DIR",
                        help="fill a new collection's bases to 8.9 GB with files from DIR; may be repeated")
    parser.add_argument("--rounds", type=int, default=3, metavar="N", help="times are their medians (default 3)")
    args = parser.parse_intermixed_args()
    if not set(args.parts) <= set(PARTS):
        parser.error("the parts are " + ", ".join(PARTS))
    if args.rounds < 1 or args.images < collection.MIN_IMAGES:
        parser.error(f"specify at least 1 round and {collection.MIN_IMAGES} images")
    if args.keep and os.path.isdir(args.keep) and os.listdir(args.keep) and not os.path.exists(os.path.join(args.keep, MARKER)):
        parser.error(f"{args.keep} is not empty, and has no collection")
    if os.geteuid() != 0:
        parser.error("run this as root, because it mounts disks")
    missing = [package for program, package in PACKAGES.items() if not shutil.which(program)]
    if missing:
        parser.error("first run: apt-get install " + " ".join(missing))
    return args


def main():
    args = arguments()
    with contextlib.ExitStack() as stack:
        directory = args.keep or stack.enter_context(tempfile.TemporaryDirectory(prefix="intarsia-papers.", dir="/var/tmp"))
        bench = stack.enter_context(Bench(os.path.abspath(directory), args.rounds))
        try:
            images = collection.build(bench, args.images, args.fill)
            print(f"Program: {bench.run(bench.program, '--version').strip()}. Machine: {report.machine()}.")
            for name, (part, title) in PARTS.items():
                if part and (name in args.parts or not args.parts):
                    bench.clear_scratch()
                    print(f"\n## {title}\n\n{part(bench, images)}", flush=True)
        except (measure.Failed, OSError, subprocess.CalledProcessError) as failure:
            print(bench.last_messages(), failure, sep="\n", file=sys.stderr)
            return 1
    return 0


sys.exit(main())
