package io.intarsia.maintain.rebase;

import java.util.regex.Pattern;

/**
 * What a system keeps whatever its base did: what it is, what happened to it, and databases of
 * packages.
 */
final class OwnFiles {
  private static final Pattern OWN =
      Pattern.compile(
          "/(dev|proc|sys|run|tmp|var/tmp|var/log)/.*"
              + "|/var/lib/dpkg/(?!arch$|statoverride$|alternatives/).*|/var/(lib|cache)/apt/.*"
              + "|/etc/(hostname|machine-id|resolv\\.conf|ssh/ssh_host_.*)"
              + "|/var/lib/(dbus/machine-id|(systemd|urandom)/random-seed|systemd/credential\\.secret)"
              + "|/boot/(grub/grubenv|.*loader/random-seed)|/lost\\+found(/.*)?",
          Pattern.DOTALL);

  /** Caches and notes that programs make anew: two of them are no conflict. */
  private static final Pattern REMADE =
      Pattern.compile(
          "/var/(cache|lib/dpkg)/.*"
              + "|/etc/(passwd|group|shadow|gshadow|subuid|subgid)-"
              + "|.*/__pycache__/.*",
          Pattern.DOTALL);

  private OwnFiles() {}

  /** Whether a file never comes from the base. */
  static boolean isOwn(String path) {
    return OWN.matcher(path).matches();
  }

  /** Whether a file may stay without a word where both sides have their own. */
  static boolean isRemade(String path) {
    return REMADE.matcher(path).matches();
  }
}
