#!/bin/sh
# benchmarks/soak.sh [MINUTES [MAVEN_OPTION...]]: four processes share one store and are killed at random; the store must match a model.
# In half of the rounds the store is encrypted, and its keys are also added, removed and rotated. The default is 20 minutes, in four rounds.
# Each round prints its seed, and -Dintarsia.seed=N repeats its choices.
set -eu
cd -- "$(dirname -- "$0")/.."
. build/toolchain.sh
find_jdk
minutes=${1:-20}
[ $# = 0 ] || shift
exec mvn -B -ntp -pl interop -am -Dtest=SoakTest -Dsurefire.failIfNoSpecifiedTests=false -Dintarsia.soak="$minutes" "$@" verify
