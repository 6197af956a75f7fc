#!/bin/sh
# tools.sh: builds fsx, fsstress and pjdfstest in $TOOLS (default: ~/.cache/intarsia-suites), a minute. Prints where they are.
#
# Needs Debian's packages git gcc make autoconf automake libtool-bin pkg-config gawk libacl1-dev libaio-dev uuid-dev xfslibs-dev.
# Another source than GitHub is a matter of git's settings: git config --global url./mirror/.insteadOf https://github.com/
set -eu
tools=${TOOLS:-$HOME/.cache/intarsia-suites}
mkdir -p "$tools"
cd "$tools"
if [ ! -x pjdfstest/pjdfstest ]; then
  [ -d pjdfstest ] || git clone -q --depth 1 https://github.com/pjd/pjdfstest
  (cd pjdfstest && autoreconf -ifs && ./configure -q && make pjdfstest) >pjdfstest.log 2>&1 || { tail "$PWD/pjdfstest.log" >&2; exit 1; }
fi
if [ ! -x xfstests/ltp/fsstress ]; then
  [ -d xfstests ] || git clone -q --depth 1 https://github.com/kdave/xfstests
  (cd xfstests && make configure && ./configure -q && make -C include && make -C lib && make -C ltp fsx fsstress) >xfstests.log 2>&1 ||
    { tail "$PWD/xfstests.log" >&2; exit 1; }
fi
echo "$tools"
