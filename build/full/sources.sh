# Finds the files that a part tests; sourced by run.sh.

. build/environment.sh

# files_in PATH...: leaves out build output.
files_in() {
  find "$@" \( -name target -o -name __pycache__ \) -prune -o -type f -print
}

# The modules that each module's POM names, and those whose tests it names. An artifact is named after its directory.
declare -A dependencies test_dependencies
while read -r user artifact type; do
  for module in $modules; do
    [ "${module##*/}" = "$artifact" ] || continue
    dependencies[$user]+=" $module"
    [ -z "$type" ] || test_dependencies[$user]+=" $module"
  done
done < <(for module in $modules; do echo "$module/pom.xml"; done | xargs grep -sH '<dependency>' |
  sed -nE 's,/pom.xml:.*<artifactId>intarsia-([a-z]*)</artifactId>(<type>test-jar)?.*, \1 \2,p')

# main_files MODULE: the main code of the module and of all that it depends on, and how it is built.
main_files() {
  local found=" $1 " pending=("$1") index module
  for ((index = 0; index < ${#pending[@]}; index++)); do
    for module in ${dependencies[${pending[index]}]-}; do
      [[ $found == *" $module "* ]] || found+="$module " pending+=("$module")
    done
  done
  local paths=(pom.xml .mvn app/cli/src/launch/compiler.options build/test-jvm.options)
  for module in $found; do
    paths+=("$module/pom.xml")
    [ ! -d "$module/src/main" ] || paths+=("$module/src/main")
  done
  files_in "${paths[@]}"
}

# source_files SOURCE: prints the files of a source, as parts.sh describes them, with duplicates.
source_files() {
  local module
  case $1 in
  program)
    main_files app/cli
    files_in intarsia app/cli/src/launch app/cli/src/build build/toolchain.sh
    ;;
  tests:*)
    main_files "${1#*:}"
    files_in build/testing
    for module in "${1#*:}" ${test_dependencies[${1#*:}]-}; do files_in "$module/src/test"; done
    ;;
  *) files_in "$1" ;;
  esac
}
