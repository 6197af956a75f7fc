#!/bin/sh
# compile.sh COMMIT DIRECTORY: compiles the program of an earlier commit, and writes its launcher to DIRECTORY/intarsia.
#
# One call of javac takes a fraction of the time of that commit's own build. The program lacks the web pages and the class cache.
# LIBRARIES names a directory with the third-party jars (default: those of this tree's program, after ./intarsia has built it).
set -eu
home=$(cd -- "$(dirname -- "$0")/../.." && pwd -P)
. "$home/build/toolchain.sh"
find_jdk
mkdir -p "$2/sources" "$2/classes"
out=$(cd -- "$2" && pwd -P)
# The first release also needs Flyway.
flyway=$(git -C "$home" show "$1:pom.xml" | sed -n 's|.*<flyway.version>\(.*\)</.*|\1|p')
[ -z "$flyway" ] ||
  (cd "$home" && ./mvn -q -N dependency:copy "-Dartifact=org.flywaydb:flyway-core:$flyway" "-DoutputDirectory=$out")
libraries=$(find "$out" "${LIBRARIES:-$home/app/cli/target/program/app}" -name '*.jar' ! -name 'intarsia-*' | paste -s -d :)

git -C "$home" archive "$1" | tar -x -C "$out/sources" --exclude=benchmarks --exclude=build/testing --exclude=examples --wildcards '*/src/main/*'
find "$out/sources" -name '*.java' -path '*/src/main/java/*' >"$out/files"
"$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-Xms1g -nowarn -proc:none -cp "$libraries" -d "$out/classes" "@$out/files"
find "$out/sources" -path '*/src/main/resources' -exec cp -r {}/. "$out/classes" \;
rm -r "$out/sources" "$out/files"

cat >"$out/intarsia" <<END
#!/bin/sh
exec '$JAVA_HOME/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \\
  -cp '$out/classes:$libraries' io.intarsia.cli.Main "\$@"
END
chmod +x "$out/intarsia"
