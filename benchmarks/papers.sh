#!/bin/sh
# papers.sh [PART...] [--keep DIR] [--images N] [--rounds N]: builds a collection of Debian images, and measures the claims of
# the papers in docs/papers.md on it. Needs root and a Debian mirror. --help lists the parts.
set -eu
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
PYTHONPATH=$here/peers exec python3 -B "$here/papers" "$@"
