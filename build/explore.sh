#!/bin/sh
# ./check --explore [DURATION]: searches for new bugs. It takes turns among the searches below, each round with a new seed, and starts no
# round after DURATION. It prints the command that repeats each finding, and exits with status 1 if there is one.
set -eu
. build/toolchain.sh
. build/prerequisites.sh
. build/environment.sh
. build/unchecked.sh

duration=${1:-1h}
echo "$duration" | grep -qxE '[1-9][0-9]{0,5}[smh]' || {
  echo "check: '$duration' is not a duration such as 90s, 20m or 8h" >&2
  exit 2
}
seconds=$(($(echo "$duration" | sed 's/s//; s/m/ * 60/; s/h/ * 3600/')))
results=target/explore

# Each search, with its share of the time in percent. Its function prints the command for one round.
searches='store:20 fuzz:30 random:15 soak:15 nights:10 moves:10'

longer=-Djunit.jupiter.execution.timeout.default=2h

store() { echo "./check SimulationTest -Dintarsia.seed=$seed -Dintarsia.runs=500"; }
nights() { echo "./check NightsSimulationTest -Dintarsia.long=true -Dintarsia.nights=$(clamp $((seconds / 60)) 20 400) -Dintarsia.seed=$seed"; }
moves() { echo "./check HandOverSimulationTest -Dintarsia.long=true -Dintarsia.seed=$seed"; }
soak() { echo "./check SoakTest -Dintarsia.soak=$(clamp $((seconds / 600)) 1 20) -Dintarsia.seed=$seed $longer"; }

# One fuzz test for each processor. A later round resumes from the corpus, and replays failing inputs.
fuzz() {
  pattern=$(build/fuzz.sh --list | next fuzz "$(nproc)" | sed 's/.*\././; s/$/$/' | paste -s -d '|' | sed 's/|/\\|/g')
  echo "build/fuzz.sh --seconds $(clamp $((seconds / 60)) 60 600) '$pattern'"
}

# A class that reads the seed, and has no search of its own. The long form of an interop test takes too long for a round.
random() {
  file=$(java_sources -name '*Test.java' -exec grep -lE '"intarsia\.seed"|\bSeeded|Sample\.varying' {} + |
    grep -vE '/((Nights|HandOver)?Simulation|Soak)Test\.java' | sort | next random 1)
  case $file in interop/*) long=false ;; *) long=true ;; esac
  class=$(echo "${file#*/src/test/java/}" | sed 's/\.java$//; s,/,.,g')
  echo "./check $class -Dintarsia.long=$long -Dintarsia.seed=$seed"
}

# clamp VALUE MINIMUM MAXIMUM
clamp() { echo $(($1 < $2 ? $2 : $1 > $3 ? $3 : $1)); }

# next NAME COUNT: prints the next lines of a list, which starts again at its end. The position is kept between runs, and starts at random.
next() {
  position=$(cat "$results/$1.position" 2>/dev/null || echo $((seed % 1000)))
  echo $((position + $2)) >"$results/$1.position"
  awk -v first="$position" -v count="$2" '{ line[NR - 1] = $0 } END { for (i = 0; i < count && i < NR; i++) print line[(first + i) % NR] }'
}

# Prints the search that has used the smallest part of its share.
most_behind() {
  for search in $searches; do
    echo "$(awk -v name="${search%:*}" -v share="${search#*:}" '$1 == name { used += $2 + 1 } END { print used / share }' "$rounds") ${search%:*}"
  done | sort -s -n -k 1,1 | sed -n '1s/.* //p'
}

summarize() {
  awk '{ rounds[$1]++; used[$1] += $2 } END { for (name in rounds) printf "check: %s: %d round(s), %d s\n", name, rounds[name], used[name] }' "$rounds" | sort
  [ -s "$findings" ] || { echo "check: nothing was found" && return; }
  echo "check: FOUND the following. Fix each, and keep it as a directed test:"
  cat "$findings"
  return 1
}

disable_clamav_updates
# shellcheck disable=SC2086
need_jdk_and_packages $all_packages
set_test_environment
echo "check: compiling"
compile_all_modules
mkdir -p $results
rounds=$results/rounds findings=$results/findings
: >$rounds
: >$findings
trap 'summarize || true; exit 130' INT TERM HUP

end=$(($(date +%s) + seconds))
while [ "$(date +%s)" -lt $end ]; do
  search=$(most_behind) started=$(date +%s)
  seed=$(($(od -An -N4 -tu4 /dev/urandom) * 1000))
  command=$($search) log=$results/$search-$seed.log
  printf 'check: %s\n' "$command"
  # A hang is a finding too.
  if timeout --foreground -k 60 2h sh -c "exec $command" >"$log" 2>&1 </dev/null; then
    rm "$log"
  else
    tail -n 15 "$log" | cut -c 1-300 | sed 's/^/    /'
    printf '  %s\n    repeat it with: %s\n' "$log" "$command" >>$findings
  fi
  echo "$search $(($(date +%s) - started))" >>$rounds
done
summarize
