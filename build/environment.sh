# The environment in which the JUnit tests run; sourced by the scripts behind ./check, in the root of the source tree.

modules=$(sed -n 's|.*<module>\(.*\)</module>|\1|p' pom.xml)

# java_sources FIND_OPTION...
java_sources() {
  # shellcheck disable=SC2046,SC2086
  find $(printf '%s/src ' $modules) -name '*.java' "$@"
}

# Prints the source files of all test classes. The tagged ones take longest, so they come first.
test_classes() {
  for option in -l -L; do java_sources -path '*/src/test/java/*Test.java' -exec grep $option '@Tag(' {} + | sort; done
}

# jvm_count EXTRA: that many more than there are processors. Each JVM, with its programs and files, may take 2 GB.
jvm_count() {
  awk -v count=$(($(nproc) + $1)) '/^MemTotal/ { while (count > 8 || count > 2 && count * 2e6 > $2) count--; print count }' /proc/meminfo
}

# Compiling takes a few minutes. If Maven hangs, SIGQUIT makes it print its threads before it is killed.
maven() {
  timeout --foreground --verbose -s QUIT -k 10 30m mvn -B -ntp "$@" </dev/null
}

set_test_environment() {
  # Tests compare the modes of the files that they create.
  umask 022
  # Debian's default PATH has the file system tools only for root.
  export PATH="$PATH:/usr/sbin:/sbin"
  # The JVM treats file names as UTF-8 only in a UTF-8 locale.
  export LC_ALL=C.UTF-8
  # The compiler has few hot spots, so the optimizing JIT compiler would cost more CPU time than it saves.
  export MAVEN_OPTS="${MAVEN_OPTS:--XX:+UseSerialGC -Xms1g -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote}"
}

# Whether /dev/shm has 4 GiB free and may hold native libraries. In a container, it is often small or mounted noexec.
has_tmpfs() {
  [ -w /dev/shm ] && [ "$(df -Pk /dev/shm | awk 'NR == 2 { print $4 }')" -ge $((4 << 20)) ] && ! grep -q ' /dev/shm .*noexec' /proc/mounts
}

# Restricts PATH to the programs of packages.txt, and moves temporary files into memory if possible.
isolate_tests() {
  # Some tests run programs as other users.
  programs=$(mktemp -d) tmpfs=
  trap 'rm -rf "$programs" "$tmpfs"' EXIT
  trap 'exit 130' INT TERM HUP
  chmod 755 "$programs"
  PATH=$JAVA_HOME/bin:$(build/test-path.sh "$programs")
  # Tests that create and sync many small files are cheaper in memory.
  has_tmpfs || return 0
  tmpfs=$(mktemp -d /dev/shm/XXXXXX) # short, because the paths of sockets are limited
  chmod 1777 "$tmpfs"
  export TEST_TMPDIR="$tmpfs"
}
