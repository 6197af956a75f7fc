#!/bin/sh
# fuzz.sh [--list | --seconds N] [--keep] [PATTERN]: runs every @FuzzTest, or those whose 'MODULE CLASS#METHOD' matches the grep pattern.
#
#   --list         prints those tests, and runs nothing
#   --seconds N    CPU time for each test; 600 by default. One test runs per processor.
#   --keep         replaces the committed corpus of each test with the 16 inputs that added the most coverage
#
# A test starts from its seeds (@MethodSource) and its committed corpus, the resource directory CLASSInputs/METHOD. Logs, failing inputs
# and the full corpus, from which a later run resumes, are in target/fuzz/CLASS.METHOD/. A later run replays the failing inputs too.
set -eu
seconds=600 list=false keep=false
while :; do
  case ${1-} in
    --seconds) seconds=$2 && shift 2 ;;
    --list) list=true && shift ;;
    --keep) keep=true && shift ;;
    *) break ;;
  esac
done
export seconds keep
cd -- "$(dirname -- "$0")/.."
. build/toolchain.sh
. build/environment.sh
. build/unchecked.sh

# Prints MODULE CLASS#METHOD of each fuzz test.
all_targets() {
  for file in $(grep -rl --include='*Test.java' '^ *@FuzzTest' ./*/*/src/test ./*/src/test | sed 's,^\./,,' | sort); do
    class=$(echo "${file#*/src/test/java/}" | sed 's/\.java$//; s,/,.,g')
    for method in $(grep -A1 '@FuzzTest' "$file" | sed -n 's/.* void \([A-Za-z0-9]*\)(.*/\1/p'); do
      echo "${file%%/src/*} $class#$method"
    done
  done
}

targets=$(all_targets | grep -e "${1-.}") || {
  echo "fuzz.sh: no fuzz test matches '${1-.}'" >&2
  exit 2
}
! $list || exec echo "$targets"

find_jdk
set_test_environment
compile_all_modules
mkdir -p target/fuzz
"$JAVA_HOME/bin/javac" -cp "$(cat "${targets%% *}/target/quick/class-path")" -d target/fuzz build/Fuzz.java

# one.sh MODULE CLASS#METHOD
cat >target/fuzz/one.sh <<'END'
set -eu
module=$PWD/$1
class=${2%#*} method=${2#*#}
committed=$module/src/test/resources/$(echo "$class" | tr . /)Inputs/$method
cd target/fuzz
tool=$PWD work=$PWD/${class##*.}.$method
rm -rf "$work/features"
mkdir -p "$work/corpus" "$work/features"
cd "$work"
find . -maxdepth 1 \( -name 'crash-*' -o -name 'oom-*' -o -name 'timeout-*' \) -exec cp {} corpus \;
# These hooks concern interfaces that no parser uses, and installing them takes seconds.
unused=$(printf 'com.code_intelligence.jazzer.sanitizers.%s:' ClojureLangHooks Deserialization ExpressionLanguageInjection LdapInjection \
  NamingContextLookup ReflectiveCall RegexRoadblocks ScriptEngineInjection SqlInjection TemplateInjection XPathInjection XmlParserSsrfGuidance)
JAZZER_FUZZ=1 "$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED \
  --sun-misc-unsafe-memory-access=allow '-Djazzer.instrument=io.intarsia.**' '-Djazzer.custom_hook_includes=io.intarsia.**' \
  "-Djazzer.disabled_hooks=${unused%:}" -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote \
  -cp "$tool:$module/target/quick/test-classes:$module/target/quick/classes:$(cat "$module/target/quick/class-path")" \
  Fuzz "$seconds" "$2" corpus -features_dir=features -artifact_prefix=./ -len_control=10 >log 2>&1 || true
if ! grep -a "$2: nothing found in" log; then
  echo "$2 failed: see $work/log" >&2
  exit 1
fi
if ! grep -aq INITED log; then
  echo "$2 failed: the time ran out before all existing inputs were replayed" >&2
  exit 1
fi
"$keep" || exit 0

# libFuzzer names an input by its SHA-1, and lists the coverage that it added in a file of the same name. Committed inputs with other names
# are regression tests, and stay.
mkdir -p "$committed"
find "$committed" -type f | grep -E '/[0-9a-f]{40}$' | while read -r input; do mv "$input" corpus; done
ls -S features | while read -r name; do find corpus -name "$name" -size -5k; done | head -n 16 | while read -r input; do
  cp "$input" "$committed"
done
END
echo "$targets" | xargs -P "$(getconf _NPROCESSORS_ONLN)" -n 2 sh target/fuzz/one.sh
