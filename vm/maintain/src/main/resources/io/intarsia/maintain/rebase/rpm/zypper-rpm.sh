#!/bin/sh
# Stands in for rpm when zypper calls it, and adds what zypper has no options for. The settings of
# rpm.sh are in the environment. Creates /run/posttrans.failed if a %posttrans scriptlet fails.
PATH=${PATH#/run/bin:}

# The unshare plugin would fail every scriptlet, because the chroot may not create namespaces.
run_rpm() {
  rpm --define '__transaction_unshare %{nil}' "$@"
}

# zypper saves %posttrans scriptlets to run them at the end, and only warns if they fail.
watch_posttrans() {
  for script in /var/adm/update-scripts/posttrans*/*.rpm*; do
    copy=/run/posttrans/${script##*/}
    if test -f "$script" && test ! -e "$copy"; then
      cp "$script" "$copy" || exit
      echo '/bin/sh "/run/posttrans/${0##*/}" "$@" || echo "${0##*/}" >>/run/posttrans.failed' >"$script"
      test "$task" = upgrade || : >"$script"
    fi
  done
}

options=
test "$task" = upgrade || options='--justdb --noscripts --notriggers'
case " $* " in
  *" -U "* | *" -i "*) ;;
  *" -e "*) run_rpm $options "$@"; exit ;;
  *" --runposttrans "*) # newer versions of zypper leave the scriptlets to rpm
    test "$task" = plan || run_rpm "$@" || : >/run/posttrans.failed
    exit
    ;;
  *) exec rpm "$@" ;;
esac

watch_posttrans
for package; do :; done # the last argument
case $package in
  /run/packages/* | */intarsia-base/*) options="$options --nodigest --nofiledigest" ;;
esac
test "$docs" = docs || options="$options --excludedocs"
run_rpm --define "_netsharedpath $skipped_paths" $options "$@" && sh /run/packages/restore.sh "$package"
