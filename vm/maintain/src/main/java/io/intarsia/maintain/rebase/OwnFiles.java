package io.intarsia.maintain.rebase;

import java.util.regex.Pattern;

/** Files never taken from the base: the system's identity, history and package databases. */
final class OwnFiles {
  private static final Pattern OWN =
      Pattern.compile(
          "/(dev|proc|sys|run|tmp|var/tmp|var/log)/.*"
              + "|/var/lib/dpkg/(?!arch$|statoverride$|alternatives/).*|/var/(lib|cache)/apt/.*"
              + "|/etc/(hostname|machine-id|resolv\\.conf|ssh/ssh_host_.*)"
              + "|/var/lib/(dbus/machine-id|(systemd|urandom)/random-seed|systemd/credential\\.secret)"
              + "|/boot/(grub/grubenv|.*loader/random-seed)|/lost\\+found(/.*)?",
          Pattern.DOTALL);

  /** Caches and state that programs regenerate, and that therefore never conflict. */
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

  static boolean isRemade(String path) {
    return REMADE.matcher(path).matches();
  }
}
