# Compiles without Error Prone into MODULE/target/quick, for ./check NAME, --quick, --full and --explore; sourced after environment.sh.
mkdir -p target/quick

# mvn_unchecked OPTION...: also writes each module's libraries to MODULE/target/quick/class-path.
mvn_unchecked() {
  maven -q -P program -Dintarsia.output=quick "$@" test-compile dependency:build-classpath -Dmdep.outputFile=target/quick/class-path
}

# Maven recompiles either a whole module with all its dependents, or only the changed files, which misses the users of a changed
# signature or constant. This deletes the class of each file that names a changed type, so that the second way compiles those too.
expire_users_of_changed_types() {
  stamp=target/quick/files.stamp
  touch $stamp.new
  if [ -e $stamp ]; then
    java_sources -newer $stamp | sed 's|.*/||; s|\.java$||' >target/quick/changed-types
    [ ! -s target/quick/changed-types ] || java_sources -print0 | LC_ALL=C xargs -0 grep -lwFf target/quick/changed-types |
      sed 's|/src/main/java/|/target/quick/classes/|; s|/src/test/java/|/target/quick/test-classes/|; s|\.java$|.class|' | xargs rm -f
  fi
  mv $stamp.new $stamp
}

# Compiles every changed module and its dependents completely.
compile_all_modules() {
  stamp=target/quick/modules.stamp
  touch $stamp.new
  changed=
  # Maven would take a module for current if ./check NAME has compiled its changed files. A deletion changes the directory's time.
  for module in $modules; do
    [ -e $stamp ] && [ -e "$module/target/quick/class-path" ] &&
      [ -z "$(find "$module/src" "$module/pom.xml" pom.xml -newer $stamp -print -quit)" ] && continue
    rm -rf "$module/target/quick"
    changed=yes
  done
  [ -z "$changed" ] || mvn_unchecked -T 2
  touch -r $stamp.new target/quick/files.stamp
  mv $stamp.new $stamp
}
