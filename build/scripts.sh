#!/bin/sh
# Checks shell scripts with ShellCheck, and Python files with Flake8 and, unless they are tests, mypy. Those in unlinted.txt are exempt.
set -eu
cd -- "$(dirname -- "$0")/.."
. build/toolchain.sh
need_packages shellcheck:shellcheck flake8:flake8 mypy:mypy

# scripts EXTENSION INTERPRETER: prints the files with this extension, and those without any whose first line names the interpreter.
scripts() {
  find . \( -name target -o -name node_modules -o -name .git -o -name .build -o -path ./dist \) -prune -o -type f \
    \( -name "*.$1" -print -o ! -name '*.*' -exec awk "/^#!.*[\\/ ]$2( |\$)/ { print FILENAME } { nextfile }" {} + \) |
    sed 's|^\./||' | grep -vxFf build/unlinted.txt
}

status=0
scripts sh '(ba|da)?sh' | xargs -r -d '\n' shellcheck --external-sources --source-path=SCRIPTDIR || status=1
scripts py 'python3?' | xargs -r -d '\n' flake8 --max-line-length 150 || status=1
# One run would reject scripts of the same name in different directories.
scripts py 'python3?' | grep -vE '^interop/|/src/test/' | xargs -r -d '\n' -n 1 mypy --strict --cache-dir target/mypy || status=1
exit $status
