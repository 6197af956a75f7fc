#!/bin/sh
# licences.sh DIRECTORY JAR...: writes the third-party notices for these jars: the list DIRECTORY/copyright, and the licence texts in
# DIRECTORY/licences. Fails if a jar is not in licences.txt.
set -eu
table=$(dirname -- "$0")/licences.txt
out=$1
shift
mkdir -p "$out/licences"
cp /usr/share/common-licenses/Apache-2.0 "$out/licences/"
cat >"$out/copyright" <<END
Intarsia includes the third-party software listed below. The directory licences
has the licence and notice files of each jar that provides them, and the text
of the Apache License. For other licence texts, see the project's source.

OpenJDK (Eclipse Temurin)
  Licence: GPL-2.0-only WITH Classpath-exception-2.0; see lib/intarsia/runtime/legal
  Source:  https://adoptium.net
END

# describe GROUP FILE: prints the entry for a jar
describe() {
  while IFS='|' read -r pattern licence project source; do
    case $1:$2 in
    $pattern)
      printf '\n%s\n  Project: %s\n  Licence: %s\n  Source:  %s\n' "$2" "$project" "$licence" "$source"
      return
      ;;
    esac
  done <"$table"
  echo "ERROR: the licence of $1:$2 is unknown; add it to $table" >&2
  exit 1
}

for jar in "$@"; do
  jar=$(readlink -f -- "$jar")
  file=${jar##*/}
  case $file in intarsia-*) continue ;; esac
  entries=$("$JAVA_HOME/bin/jar" tf "$jar")
  describe "$(echo "$entries" | sed -n 's|^META-INF/maven/\([^/]*\)/.*/pom.xml$|\1|p' | head -n 1)" "$file" >>"$out/copyright"

  texts=$out/licences/${file%.jar}
  mkdir "$texts"
  notices=$(echo "$entries" | grep -iE '(licen[cs]e|notice|copying)[^/]*$' | grep -v '\.class$' || true)
  [ -z "$notices" ] || (cd "$texts" && "$JAVA_HOME/bin/jar" xf "$jar" $notices)
  case $file in
  bcprov-*) "$JAVA_HOME/bin/java" -cp "$jar" org.bouncycastle.LICENSE >"$texts/LICENSE" ;;
  zstd-jni-*) cp /usr/share/doc/libzstd1/copyright "$texts/Zstandard-LICENSE" ;;
  esac
  rmdir --ignore-fail-on-non-empty "$texts"
done
