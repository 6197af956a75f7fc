# Read in by the launchers, which set
#   app       the directory with the program: its jars, native libraries, options and the cache of classes
#   java      the JVM that the cache was made with
#   launcher  the command that starts the program anew, for the demo

# File names are UTF-8 to the JVM only in a UTF-8 locale; the user's own locale decides nothing that we print.
export LC_ALL=C.UTF-8
# Native memory that was given back is kept for the next frame instead of being returned to the system (docs/internals/decisions/0016).
export MALLOC_TRIM_THRESHOLD_=268435456 MALLOC_MMAP_THRESHOLD_=67108864

# jvm OPTION... CLASS ARGUMENT...
jvm() {
  # SQLite's driver looks through its directory for temporary files at each start: in /tmp that can take 70 ms.
  exec "$java" "@$app/jvm.options" "-Dorg.sqlite.lib.path=$app/native" "-Dorg.sqlite.tmpdir=$app/native" \
    "-DZstdNativePath=$app/native/libzstd-jni.so" \
    -cp "$app/intarsia.jar:$app/bouncycastle.jar" "$@"
}

# start ARGUMENT...: runs a command. Without the cache of classes a start takes twice the processor time. Serial starts faster than other
# collectors and takes less memory.
start() {
  # Every command works with either cache: a wrong guess only costs time.
  case "$* ${INTARSIA_STORE-} " in
  *".toml "*) aot=cluster.aot ;;
  *) aot=intarsia.aot ;;
  esac
  jvm -XX:+UseSerialGC "-XX:AOTCache=$app/$aot" \
    "-Dintarsia.demo=$app/demo.sh" "-Dintarsia.launcher=$launcher" io.intarsia.cli.Main "$@"
}
