#!/bin/sh
# Checks the Cockpit page with ESLint and TypeScript. The first run downloads them from the npm registry.
set -eu
cd -- "$(dirname -- "$0")/.."
. build/toolchain.sh
need_node

cd app/cockpit
# The tools are installed in target, which the checksums of ./check --full and Git ignore.
if ! cmp -s package-lock.json target/installed.json; then
  rm -rf target
  mkdir target
  cp package.json package-lock.json target/
  (cd target && npm ci --include=dev --ignore-scripts --no-audit --no-fund --no-update-notifier)
  cp package-lock.json target/installed.json
fi
# The configuration's imports are resolved from its own directory.
cp eslint.config.js target/
target/node_modules/.bin/eslint --config target/eslint.config.js --max-warnings 0 src
target/node_modules/.bin/tsc
echo "check: the Cockpit page passed ESLint and TypeScript"
