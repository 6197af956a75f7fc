# Finds the JDK and other tools, and compiles the program; sourced by the scripts that build, check and measure it.

# Prints the major version of the JDK in $1, or nothing if it is not a JDK.
jdk_major() {
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
}

# Sets JAVA_HOME to a JDK 25 or newer, or fails and says how to get one.
find_jdk() {
  for candidate in "${JAVA_HOME:-}" /usr/lib/jvm/*25* /usr/lib/jvm/* /opt/*jdk*; do
    major=$(jdk_major "$candidate")
    if [ "${major:-0}" -ge 25 ]; then
      JAVA_HOME=$candidate
      export JAVA_HOME
      return 0
    fi
  done
  cat >&2 <<'END'
intarsia: JDK 25 or newer is required, but none was found in JAVA_HOME or /usr/lib/jvm.
On Debian 13: apt-get install openjdk-25-jdk-headless
On other releases of Debian and Ubuntu, install Temurin from https://packages.adoptium.net/artifactory/deb (see https://adoptium.net/installation/linux):
  apt-get install temurin-25-jdk
On Fedora and RHEL, use Adoptium's RPM repository: dnf install temurin-25-jdk
END
  return 1
}

# need_release NAME LEAST FOUND URL: fails unless the release FOUND, which may be empty, is LEAST or newer.
need_release() {
  printf '%s\n' "$2" "$3" | sort -C -V && return 0
  echo "intarsia: $1 $2 or newer is required, but the PATH has ${3:-none}; install it from $4" >&2
  return 1
}

# Distributions package older releases of Maven and Node.js. Maven needs JAVA_HOME.
need_maven() {
  need_release Maven 3.10 "$(mvn -B -q --version 2>/dev/null | grep -om1 '[0-9][0-9.]*' | head -n 1)" https://maven.apache.org/install.html
}

need_node() {
  need_release Node.js 26 "$(node -p process.versions.node 2>/dev/null)" https://nodejs.org/en/download
}

# Sets missing to the packages whose commands or files are absent. Arguments are package:command or package:/file.
find_missing() {
  missing=
  for pair in "$@"; do
    case "$missing " in *" ${pair%%:*} "*) continue ;; esac
    PATH=$PATH:/usr/sbin:/sbin command -v "${pair#*:}" >/dev/null 2>&1 || [ -e "/${pair#*:/}" ] || missing="$missing ${pair%%:*}"
  done
}

# Requires packages. As root, installs the missing ones; otherwise fails and lists them.
need_packages() {
  find_missing "$@"
  if [ -n "$missing" ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
    echo "intarsia: installing$missing" >&2
    # shellcheck disable=SC2086
    { DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $missing ||
      { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $missing; }; } >&2 && return 0
  fi
  refuse_missing
}

# Whether apt can install a JDK 25. A new system has no package lists, which only root can download.
distribution_has_jdk() {
  command -v apt-get >/dev/null 2>&1 || return 1
  [ "$(id -u)" != 0 ] || apt-get -qq update >&2 || true
  apt-cache show openjdk-25-jdk-headless 2>/dev/null | grep -q '^Filename:' || grep -qsx VERSION_CODENAME=trixie /etc/os-release
}

# Like need_packages, find_jdk and need_maven, but adds the distribution's JDK to the packages if there is no other.
need_jdk_and_packages() {
  if ! find_jdk 2>/dev/null && distribution_has_jdk; then
    need_packages "openjdk-25-jdk-headless:/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)/bin/javac" "$@" && find_jdk &&
      need_maven
  else
    find_jdk && need_maven && need_packages "$@"
  fi
}

# Fails if packages are missing.
refuse_missing() {
  [ -z "$missing" ] || {
    if command -v apt-get >/dev/null 2>&1; then
      echo "intarsia: these packages are missing:$missing (as root: apt-get update && apt-get install --no-install-recommends$missing)" >&2
    else
      echo "intarsia: install this distribution's equivalents of these Debian packages:$missing" >&2
    fi
    return 1
  }
}

source_commit() {
  git describe --always --dirty --abbrev=12 2>/dev/null || echo unknown
}

progress() {
  if [ -t 2 ]; then printf '\r\033[K%s' "$1"; else echo "$1"; fi >&2
}

# report_progress PREFIX: copies Maven's output, and prints the module that it has reached on standard error. It fails unless
# the line "succeeded" follows, because a pipeline hides Maven's status.
report_progress() {
  step='' downloads=0 maven_status=1
  while IFS= read -r line; do
    case $line in
    succeeded) maven_status=0 ;;
    '[INFO] Building Intarsia: '*)
      name=${line#*: } number=${line##*[}
      number=${number%]}
      step="compiling ${name%% *} ($((${number%/*} - 1)) of $((${number#*/} - 1)))"
      progress "$1: $step"
      ;;
    '[INFO] Downloaded from '*)
      downloads=$((downloads + 1))
      [ $((downloads % 25)) != 1 ] || progress "$1: ${step:+$step, }downloading libraries ($downloads so far)"
      ;;
    esac
    printf '%s\n' "$line"
  done
  [ ! -t 2 ] || progress ''
  return "$maven_status"
}

# build_jars PREFIX: compiles the program into app/cli/target/program/intarsia-cli-*.jar, with its libraries in app/cli/target/program/app.
# The log goes to standard output, and the progress to standard error.
build_jars() {
  # An older build may have left jars of other versions there.
  rm -rf app/cli/target/program/app app/cli/target/program/*.jar
  {
    MAVEN_OPTS=${MAVEN_OPTS:--XX:+UseSerialGC -XX:TieredStopAtLevel=1} \
      mvn -B -P program -Dmaven.test.skip=true -Dintarsia.commit="$(source_commit)" -pl app/cli -am package 2>&1 </dev/null &&
      printf '\nsucceeded\n'
  } | report_progress "$1"
}

# report_training PREFIX: like report_progress, for the output of app.sh. Without a terminal, it reports every twentieth command.
report_training() {
  step="$1: optimizing start-up time" trained=0 commands=0 training_status=1
  progress "$step: preparing a training run"
  while IFS= read -r line; do
    case $line in
    succeeded) training_status=0 ;;
    'commands to train: '*) commands=${line##* } ;;
    'trained: '*)
      trained=$((trained + 1))
      if [ $trained = "$commands" ]; then
        progress "$step: writing the caches"
      elif [ -t 2 ] || [ $((trained % 20)) = 1 ]; then
        progress "$step: training ($trained of $commands)"
      fi
      ;;
    esac
    printf '%s\n' "$line"
  done
  [ ! -t 2 ] || progress ''
  return "$training_status"
}

# assemble_app PREFIX APP JAVA: runs app.sh on the jars of build_jars, and reports as that does.
assemble_app() {
  {
    sh app/cli/src/build/app.sh "$2" "$3" "$PWD"/app/cli/target/program/intarsia-cli-*.jar "$PWD"/app/cli/target/program/app/*.jar 2>&1 &&
      printf '\nsucceeded\n'
  } | report_training "$1"
}
