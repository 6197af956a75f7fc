#!/bin/sh
# launcher.sh DIR: assembles the jars that ./check has built into the program DIR/intarsia.
# It starts like the released program, with nearly the same JVM options and an AOT cache, which halves the CPU time of each process.
# JAVA_HOME must point to a JDK.
set -eu
app=$1
cli=$(cd -- "$(dirname -- "$0")/../app/cli" && pwd -P)

AOT_TRAINING=short sh "$cli/src/build/app.sh" "$app" "$JAVA_HOME/bin/java" "$cli"/target/checked/intarsia-cli-*[0-9].jar "$cli"/target/checked/app/*.jar
# Test commands are too short to gain from compiling the methods that were hot in training.
echo -XX:-AOTReplayTraining >>"$app/jvm.options"
cat >"$app/intarsia" <<END
#!/bin/sh
launcher=\$0 app=\${0%/*} java='$JAVA_HOME/bin/java'
. "\$app/start.sh"
start "\$@"
END
chmod +x "$app/intarsia"
