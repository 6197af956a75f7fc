#!/bin/sh
# compile.sh LIBRARY [OPTION...]: compiles the SHA-256 kernels for x86-64 with $CC or gcc. JAVA_HOME must point to a JDK.
set -eu
library=$1
shift
sources=$(dirname -- "$0")
objects=$(mktemp -d)
trap 'rm -rf "$objects"' EXIT

compile() {
  ${CC:-gcc} -std=gnu11 -O2 -march=x86-64 -fPIC -fvisibility=hidden -fstack-protector-strong -Wall -Wextra -Wconversion -Wshadow "$@"
}

compile "$@" -mavx2 -c "$sources/lanes.c" -o "$objects/avx2.o"
compile "$@" -mavx512f -mavx512bw -c "$sources/lanes.c" -o "$objects/avx512.o"
compile "$@" -Wno-unused-parameter -isystem "$JAVA_HOME/include" -isystem "$JAVA_HOME/include/linux" \
  -shared -s -Wl,-z,relro,-z,now "$sources/binding.c" "$objects"/*.o -o "$library"
chmod 644 "$library"
