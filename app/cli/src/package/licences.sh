#!/bin/sh
# licences.sh DIRECTORY JAR...: puts the licences of what is shipped into DIRECTORY: those that jars contain, Bouncy Castle's, which a class
# prints, and that of zstd as Debian ships it.
set -eu
out=$1
shift
cp "$(dirname -- "$0")/copyright" "$out/copyright"
for jar in "$@"; do
  jar=$(readlink -f -- "$jar")
  name=${jar##*/}
  name=${name%.jar}
  mkdir "$out/licences/$name"
  unpacked=$(cd "$out/licences/$name" && "$JAVA_HOME/bin/jar" tf "$jar" | grep -E '(^|/)[A-Za-z-]*(LICENSE|NOTICE)(\.txt|\.zentus)?$' || true)
  for entry in $unpacked; do
    (cd "$out/licences/$name" && "$JAVA_HOME/bin/jar" xf "$jar" "$entry" && mv "$entry" .)
  done
  case $name in
  bcprov-*) "$JAVA_HOME/bin/java" -cp "$jar" org.bouncycastle.LICENSE >"$out/licences/$name/LICENSE" ;;
  zstd-jni-*) cp /usr/share/doc/libzstd1/copyright "$out/licences/$name/LICENSE" ;;
  esac
  rm -rf "$out/licences/$name/META-INF"
  rmdir "$out/licences/$name" 2>/dev/null || true
done
