#!/bin/sh
# boots.sh IMAGE.raw [--kernel] [--reads FILE] [--nodes 8]: what starts of an image fetch from a bucket: of one node alone, with a trace, after
# `optimize`, and of many at once; then bucket and database stop. Starts PostgreSQL and a mock S3 server, and a VM in emulation.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
exec python3 "$home/benchmarks/boots" "${INTARSIA_COMMAND:-$home/intarsia}" "$@"
