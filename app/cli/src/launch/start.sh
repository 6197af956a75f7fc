# Sourced by the launchers, which set
#   app       the directory with the program: its jars, native libraries, options and AOT caches
#   java      the JVM that the cache was built with
#   launcher  the command that starts the program; used to run the demo and to find the manual

# A user's own command gets these back.
export INTARSIA_USER_LC_ALL="${INTARSIA_USER_LC_ALL-${LC_ALL-}}" INTARSIA_USER_LANGUAGE="${INTARSIA_USER_LANGUAGE-${LANGUAGE-}}"
# The JVM treats file names as UTF-8 only in a UTF-8 locale. No output depends on the user's locale.
# Systems as old as RHEL 7 lack C.UTF-8. Most others keep it in a directory, which saves asking.
if [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ]; then
  export LC_ALL=C.UTF-8
else
  case " $(locale -a 2>/dev/null | tr '\n' ' ')" in
  *" C.utf8 "*) export LC_ALL=C.UTF-8 ;;
  *" en_US.utf8 "*) export LC_ALL=en_US.UTF-8 ;;
  *) export LC_ALL=C.UTF-8 ;;
  esac
fi
unset LANGUAGE
# Freed native memory is kept for the next frame instead of being returned to the system (docs/internals/decisions/0013).
export MALLOC_TRIM_THRESHOLD_=268435456 MALLOC_MMAP_THRESHOLD_=67108864
# Each arena keeps its own freed memory, and glibc would allow eight for each processor.
export MALLOC_ARENA_MAX=16

# jvm OPTION... CLASS ARGUMENT...
jvm() {
  # SQLite's driver scans its temporary directory on every start, which in /tmp can take 70 ms.
  exec "$java" "@$app/jvm.options" "-Dorg.sqlite.lib.path=$app/native" "-Dorg.sqlite.tmpdir=$app/native" \
    "-DZstdNativePath=$app/native/libzstd-jni.so" "-Dintarsia.sha256.library=$app/native/libintarsia-sha256.so" \
    -cp "$app/intarsia.jar:$app/bouncycastle.jar" "$@"
}

# parse ARGUMENT...: finds the command and the store. For 'push' and 'pull', a cluster at the other end counts as the store.
parse() {
  command_word='' store_word=${INTARSIA_STORE-} pending_option='' other_cluster=''
  for each_word; do
    case $pending_option:$each_word in
    --store:* | :--store=*) store_word=$each_word pending_option='' ;;
    -*) pending_option='' ;;
    :--store | :--key-file | :--progress) pending_option=$each_word ;;
    :--) break ;;
    :-*) ;;
    *)
      case $command_word:$each_word in
      :/* | :none | :intarsia*) command_word=mount ;; # the source of an fstab entry
      :*) command_word=$each_word ;;
      push:*.toml | pull:*.toml) other_cluster=$each_word ;;
      esac
      ;;
    esac
  done
  store_word=${other_cluster:-$store_word}
}

# start ARGUMENT...: runs a command. The AOT cache halves the CPU time of start-up. The serial collector starts faster than the
# others and uses less memory.
start() {
  parse "$@"
  # If standard input is closed, the first file that the JVM opens would take its place.
  [ -e /proc/self/fd/0 ] || [ ! -e /proc/self ] || exec </dev/null
  # Every command works with either cache: a wrong guess only costs time.
  case $command_word:$store_word in
  *.toml | nightly:*) aot=cluster.aot ;;
  *) aot=intarsia.aot ;;
  esac
  # The nightly job's worker is 'backup --worker', so it is tuned like any backup.
  # A backup waits for libvirt and QEMU, so a core is free to compile sooner than compiler.options says.
  # Most of that code runs only briefly, so inlining less saves a fifth of C1's time and costs nothing measurable.
  # Its peak memory is 17 MB lower if full collections leave no garbage in place.
  # The frames and buffers of a backup or a transfer outlive a young collection, so allocating them in the old generation saves copying them.
  # A disk server repeats one short path for hours, and a VM waits for each pass, so it leaves the interpreter soon.
  # The trees that a rebase compares outlive many collections of a small young generation.
  # LauncherTest checks these cases against the profiles in CommandType.
  case $command_word in
  backup) tuning="-XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=200 -XX:Tier3MinInvocationThreshold=100
    -XX:Tier3CompileThreshold=2000 -XX:Tier3BackEdgeThreshold=20000 -XX:C1MaxInlineSize=10
    -XX:MarkSweepDeadRatio=0 -XX:PretenureSizeThreshold=256k" ;;
  patch) tuning="-Xmn192m -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=200
    -XX:Tier3MinInvocationThreshold=100 -XX:Tier3CompileThreshold=2000" ;;
  push | pull) tuning=-XX:PretenureSizeThreshold=256k ;;
  edit | nbd | node | mount | run | start | test-boot) tuning="-XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=200
    -XX:Tier3MinInvocationThreshold=100 -XX:Tier3CompileThreshold=2000" ;;
  *) tuning= ;;
  esac
  # The heap starts at 1/64 of the memory and never shrinks below that, so cap it at 400 MB. -Xms would conflict with a smaller -Xmx.
  if read -r _ memory_kib _ 2>/dev/null </proc/meminfo && [ "$memory_kib" -gt $((64 * 409600)) ]; then
    tuning="$tuning -XX:InitialRAMPercentage=$((409600 * 1000000 / memory_kib))e-4"
  fi
  # The heap would reserve half of a limited address space, although the rest of the JVM needs nearly 3 GB of it.
  # shellcheck disable=SC3045 # dash, bash and BusyBox all have -v
  space_kib=$(ulimit -v)
  case $space_kib in
  [0-9]*)
    if [ "$space_kib" -lt 2500000 ]; then
      echo "intarsia: the address space is limited to $space_kib KiB; raise 'ulimit -v' to at least $((3 << 20))" >&2
      exit 1
    fi
    [ "$space_kib" -ge $((8 << 20)) ] || tuning="$tuning -XX:ErgoHeapSizeLimit=$((space_kib / 7))k"
    ;;
  esac
  jvm -XX:+UseSerialGC "-XX:AOTCache=$app/$aot" $tuning \
    "-Dintarsia.demo=$app/demo.sh" "-Dintarsia.launcher=$launcher" io.intarsia.cli.Main "$@"
}
