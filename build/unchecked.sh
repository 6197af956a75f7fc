# Compiles without Error Prone into MODULE/target/quick, which ./check NAME and ./check --quick share; sourced by both.

# mvn_unchecked OPTION...
mvn_unchecked() {
  mvn -B -ntp -q -P program -Dintarsia.output=quick "$@" </dev/null
}

# changed_since STAMP: prints the Java sources that are newer than the file.
changed_since() {
  # shellcheck disable=SC2046,SC2086
  find $(printf '%s/src ' $modules) -name '*.java' -newer "$1"
}

# Maven recompiles either a whole module with all its dependents, or only the changed files, which misses the users of a changed
# signature or constant. This deletes the class of each file that names a changed type, so that the second way compiles those too.
expire_users_of_changed_types() {
  stamp=target/quick/files.stamp
  mkdir -p target/quick
  touch $stamp.new
  if [ -e $stamp ]; then
    changed_since $stamp | sed 's|.*/||; s|\.java$||' >target/quick/changed-types
    # shellcheck disable=SC2046,SC2086
    [ ! -s target/quick/changed-types ] || LC_ALL=C grep -rlwFf target/quick/changed-types --include='*.java' $(printf '%s/src ' $modules) |
      sed 's|/src/main/java/|/target/quick/classes/|; s|/src/test/java/|/target/quick/test-classes/|; s|\.java$|.class|' | xargs rm -f
  fi
  mv $stamp.new $stamp
}
