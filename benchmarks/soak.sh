#!/bin/sh
# benchmarks/soak.sh [MINUTES [-DPROPERTY=VALUE...]]: four processes share one store and are killed at random; the store must match a model.
# In half of the rounds the store is encrypted, and its keys are also added, removed and rotated. The default is 20 minutes, in four rounds.
# Each round prints its seed, and -Dintarsia.seed=N repeats its choices.
set -eu
cd -- "$(dirname -- "$0")/.."
minutes=${1:-20}
[ $# = 0 ] || shift
exec ./check SoakTest -Dintarsia.soak="$minutes" "$@"
