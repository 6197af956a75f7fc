#!/bin/sh
# build.sh HOME: builds the program into HOME/.build, for the launcher.
#
#   .build/app.<time>/  the program, as assembled by app.sh
#   .build/current      names this directory, the JVM and HOME; written last
set -eu
home=$1
cd "$home"
. build/toolchain.sh

# The training run and the demo create ext4 file systems.
need_jdk_and_packages e2fsprogs:mke2fs
mkdir -p .build
exec 9>.build/lock
if ! flock -n 9; then
  echo "intarsia: waiting for another build to finish" >&2
  flock 9
  # If the other build succeeded, both files have the same timestamp and there is nothing to do.
  [ ! -e .build/current ] || [ .build/current -ot .build/started ] || exit 0
fi
touch .build/started
log=$home/.build/build.log
app=$home/.build/app.$(date +%s).$$
started=$(date +%s)

fail() {
  grep -m 20 -F ERROR "$log" >&2 || tail -n 20 "$log" >&2
  echo "intarsia: the build failed; the full log is in $log" >&2
  rm -rf "$app"
  exit 1
}

echo "intarsia: building; this takes 2 to 4 minutes on 2 cores, plus the first download of libraries" >&2
build_jars intarsia >"$log" 9>&- || fail
assemble_app intarsia "$app" "$JAVA_HOME/bin/java" >>"$log" 9>&- || fail

printf '%s\n%s\n%s\n' "$app" "$JAVA_HOME/bin/java" "$home" >.build/current.new
touch -r .build/started .build/current.new
previous=$(head -n 1 .build/current 2>/dev/null || true)
mv .build/current.new .build/current
# Keep the previous build, which may still be running, and delete older ones.
for old in .build/app.*; do
  [ "$home/$old" = "$app" ] || [ "$home/$old" = "$previous" ] || rm -rf "$old"
done
echo "intarsia: built in $(($(date +%s) - started)) s" >&2
