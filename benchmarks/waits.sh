#!/bin/sh
# waits.sh FIRST.raw SECOND.raw [--only ROW,...] [--rounds N]: the places where people wait, each beside its reference in the same run.
# Prints the table of README.md. SECOND is a later version of FIRST, which has an ext4 file system.
set -eu
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
PYTHONPATH=$here/peers:$here/boots exec python3 -B "$here/waits" "$@"
