#!/bin/sh
# waits.sh FIRST.raw SECOND.raw [--only ROW,...] [--rounds N]: the places where people wait, each beside its reference in the same run.
# SECOND is a later version of FIRST, which has an ext4 file system.
# Needs restic, zstd, nbdcopy, qemu-img, debugfs, bc and PostgreSQL, and root for the live directory.
set -eu
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
PYTHONPATH=$here/peers:$here/boots exec python3 -B "$here/waits" "$@"
