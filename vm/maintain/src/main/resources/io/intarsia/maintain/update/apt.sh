# The functions of update.sh for apt.
# shellcheck shell=sh disable=SC2046,SC2086,SC2154,SC2295
# shellcheck source=../rebase/dpkg/apt-unattended.sh
. /run/packages/apt-unattended.sh
{
  unattended_settings
  echo 'APT::Install-Recommends "false"; APT::Get::AutomaticRemove "false";'
  echo 'Dpkg::Use-Pty "false";'
  # apt ignores phasing in a chroot. An image's Always-Include-Phased-Updates takes precedence.
  echo 'APT::Get::Never-Include-Phased-Updates "true";'
  echo 'Dpkg::Options { "--force-confdef"; "--force-confold"; "--force-unsafe-io"; };'
} >/run/apt.conf

# The first pin that matches a version counts, so these come before the system's own.
apply_pins() {
  cat /run/packages/withdrawn unwanted >excluded
  test -s excluded || return 0
  preferences=/etc/apt/preferences
  eval "$(apt-config shell preferences Dir::Etc::preferences/f)"
  {
    while read -r name version; do
      printf 'Package: %s\nPin: version %s\nPin-Priority: -1\n\n' "$name" "$version"
    done <excluded
    test ! -f "$preferences" || cat "$preferences"
  } >/run/preferences
  echo 'Dir::Etc::preferences "/run/preferences";' >>/run/apt.conf
}

installed() {
  dpkg-query -Wf '${db:Status-Status} ${Package} ${Version}\n' | sed -n 's/^installed //p'
}

# simulate FILE ARGUMENT...: writes apt's plan in the form of update.sh.
simulate() {
  file=$1
  shift
  apt --simulate "$@" >simulation || { cat simulation && return 1; }
  sed -En 's/^Inst ([^ ]+) (\[[^]]*\] )?\(([^ ]+).*/install \1 \3/p
    s/^(Remv|Purg) ([^ ]+).*/remove \2/p' simulation >"$file"
}

removes_manual() {
  sed -n 's/^remove //p' plan >removals
  test -s removals && apt-mark -c /run/apt.conf showmanual | grep -xFf removals
}

# Prints the releases, such as 6.1.0-9-amd64, for which there will be a newer kernel of the same
# flavor.
superseded_releases() {
  { installed && sed -n 's/^install //p' plan; } |
    sed -En 's/-unsigned//; /-dbg(sym)? /d
      s/^linux-image-(([0-9]+\.[^- ]+(-[0-9][^- ]*)?)(-[^ ]+)?) .*/\1 \2 \4/p' >releases
  cp releases others
  while read -r release number flavor; do
    while read -r _ other other_flavor; do
      if test "$flavor" = "$other_flavor" && dpkg --compare-versions "$number" lt "$other"; then
        echo "$release $number"
        break
      fi
    done <others
  done <releases
}

# Plans to remove the installed packages that match, unless one is held or another needs them.
plan_removal() { # PATTERN
  installed | sed 's/ .*//' | grep -Ex "$1" >attempt || return 1
  ! grep -xFf held attempt || return 1
  cat kernels >>attempt
  simulate with-removal $method $(sed 's/$/-/' attempt) || return 1
  sed 's/^/remove /' attempt | cat - plan >expected
  ! grep -vxFf expected with-removal || return 1
  ! sed 's/.*/install & /' attempt | grep -vFf - plan | grep -vxFf with-removal || return 1
  cp attempt kernels
}

plan_kernels() {
  : >kernels
  dpkg-query -Wf '${db:Status-Want} ${Package}\n' | sed -n 's/^hold //p' >held
  superseded_releases | sed 's/[.+]/[&]/g' | while read -r release number; do
    # The user has chosen to boot this one.
    ! grep -qsE "^(GRUB_DEFAULT|GRUB_TOP_LEVEL|saved_entry)=.*$release" \
      /etc/default/grub /etc/default/grub.d/*.cfg /boot/grub/grubenv || continue
    plan_removal "linux-.*-$release(-unsigned|-dbg|-dbgsym)?" &&
      plan_removal "linux-.*-$number(-common(-rt)?)?"
  done
  sed 's/^/remove /' kernels >&3
}

# Writes NAME OLD NEW for each package whose candidate is not the installed version.
find_newer() {
  apt-cache -c /run/apt.conf policy $(dpkg-query -Wf '${binary:Package}\n') >candidates || return
  sed -n '/^[^ ]/{s/:$//;N;N;s/\n *[A-Za-z]*://g;/(none)/d;/^[^ ]* \([^ ]*\) \1$/!p;}' candidates >newer
}

# Prints those of them that the plan does not install, unless they are held.
kept_back() {
  while read -r name _ new; do
    if grep -qxF -e "install $name $new" -e "remove $name" plan ||
      grep -qxF "${name%:*}" held || { test -n "$security" && ! grep -qxF "$name" insecure; }; then
      continue
    elif apt-cache -c /run/apt.conf show "$name=$new" | grep -qE '^Phased-Update-Percentage: [0-9]{1,2}$'; then
      echo "warn the update of $name waits for the end of its phased rollout"
    else
      echo "keep $name"
    fi
  done <newer
}

# Prints the sources that have a list, or with --no-release-info all of them.
sources() {
  # shellcheck disable=SC2016
  apt-get -c /run/apt.conf indextargets "$@" --format '$(SITE) $(RELEASE)' 'Created-By: Packages' |
    sed -E 's, \.?/?$,,'
}

# Excludes the planned versions that no security update needs, and plans again. A package has a
# security update if a suite such as bookworm-security or buster/updates has a newer version.
plan_security() {
  suite='^ +-?[0-9]+ [^ ]+ [^ ]*(-security|/updates)(/[^ ]*)? '
  apt-cache -c /run/apt.conf policy | grep -qE "$suite" || test -s unreachable ||
    { echo "--security needs a source with a suite such as bookworm-security, but the image has none" && return 1; }
  sed -En "/^[^ ]/{s/:\$//;h;}; /^ [*]{3} /{s/.*//;h;}; \\,$suite,{g;/./p;}" candidates >insecure
  simulate needed install $(sed -n 's/^install \([^ ]*\) .*/\1/p' plan | grep -xFf insecure) || return
  # Without the newest version of a package, apt may choose one in between.
  while grep '^install ' plan | grep -vxFf needed >extra; do
    sed 's/^install //' extra | grep -vxFf unwanted >added ||
      { echo "apt would not leave out $(cat extra)" && return 1; }
    cat added >>unwanted
    apply_pins && simulate plan $method || return
  done
}

# Whether the system may get other files from a URL than the host does, or accept them for less long.
is_private() { # URL
  site=${1#*://} && site=${site%%[:/]*}
  apt-config dump Acquire | grep -iE 'proxy|sslcert|max-validtime' | grep -qviE '"(direct|false)?";$' ||
    grep -rqsi valid-until-max /etc/apt/sources.list /etc/apt/sources.list.d ||
    grep -rqsF "$site" /etc/apt/auth.conf /etc/apt/auth.conf.d ||
    grep -qsiE "[[:space:]]$site([[:space:]]|$)" /etc/hosts
}

# Reports the Release file of each source, even of one that has no packages yet, or else its Packages.
# A Release file without hashes says nothing about them.
indexes() {
  # shellcheck disable=SC2016
  apt-get -c /run/apt.conf indextargets --no-release-info --format '$(BASE_URI) $(METAKEY) $(FILENAME)' \
    'Created-By: Packages' >targets || return
  while read -r base name file; do
    file=${file#/run/cache/}
    stem=${file%$(echo "/$name" | sed 's,/[^/]*,_*,g')}
    for release in Release InRelease; do
      ! grep -qsE '^SHA(256|512):' "${stem}_$release" || { file=${stem}_$release && name=$release; }
    done
    case $base in
      file:* | copy:*) echo "list - $base" && continue ;;
      mirror+file:*)
        mirrors=${base#*:} && mirrors=${mirrors%/dists/*}
        test "$(grep -sc '^[^#]' "$mirrors")" != 1 ||
          base=$(sed -En '/^[^#]/s,/?([[:space:]].*)?$,,p' "$mirrors")/dists/${base#*/dists/}
        ;;
    esac
    case $file in
      *Release | *Packages) is_private "$base" && echo "list $file" || echo "list $file $base$name" ;;
      *) echo "list $file" ;;
    esac
  done <targets
}

plan() {
  : >unwanted
  apply_pins
  if ! fetch_lists; then
    sources >reachable
    sources --no-release-info | grep -vxFf reachable >unreachable || return
    sed 's/^/unreachable /' unreachable >&3
    test -s reachable && ! ranks_sources || return 0
  fi
  set -- /run/cache/lists/*Packages*
  test -e "$1" || test -s unreachable || { echo 'the image has no package sources' && return 1; }
  # An update that would remove a package that the user asked for is kept back.
  method=dist-upgrade
  find_newer || return
  if test ! -s newer; then
    : >plan # without apt's solver, which is slow
  elif ! simulate plan $method || removes_manual; then
    method='upgrade --with-new-pkgs'
    simulate plan $method || return
  fi
  echo "$method" >method
  test -z "$security" || { plan_security && find_newer; } || return
  cat plan >&3 && plan_kernels && kept_back >&3 || return
  indexes >&3 || true
}

# Installs GRUB where its packages have not: on an unknown disk, and in EFI/BOOT.
install_loaders() {
  test -d /efi/EFI && esp=/efi || esp=/boot/efi
  for directory in /boot/grub/*-pc /boot/grub/*-efi; do
    case $directory in
      *-pc) test -e $directory/core.img && grep '^install grub-pc-bin ' plan ;;
      *) test -e $directory/core.efi && grep '^install grub-efi-.*-bin ' plan ;;
    esac || continue
    sh /run/packages/generate.sh "loader $directory $esp" >warnings || return
    sed 's/^/warn /' warnings >&3
  done
}

download() {
  cd archives && apt -o APT::Sandbox::User=root download $(sed -n 's/^install \(.*\) /\1=/p' ../plan) 3>&-
}

# apt keeps no copy of a package from a local source.
original() { # PACKAGE PATH
  version=$(dpkg-query -Wf '${Version}' "$1") || return
  archive=archives/${1%:*}_$(echo "$version" | sed 's/:/%3a/')_
  test -e "$archive"*.deb || (cd archives && apt -o APT::Sandbox::User=root download "$1=$version") || return
  dpkg-deb --fsys-tarfile "$archive"*.deb | tar -xO ".$2" >original
}

upgrade() {
  apply_pins && apt $(cat method) 3>&- &&
    { test ! -s kernels || dpkg --purge $(cat kernels) 3>&-; } &&
    install_loaders &&
    ! dpkg --audit | grep .
}
