package io.intarsia.maintain.rebase.files;

import java.util.regex.Pattern;

/** Files never taken from the base: the system's identity, history and package databases. */
public final class ExcludedFiles {
  private static final Pattern EXCLUDED =
      Pattern.compile(
          "/(dev|proc|sys|run|tmp|var/tmp|var/log)/.*"
              + "|/var/lib/dpkg/(?!arch$|statoverride$|alternatives/).*|/var/(lib|cache)/apt/.*"
              + "|/etc/(hostname|machine-id|resolv\\.conf|ssh/ssh_host_.*)"
              + "|/var/lib/(dbus/machine-id|(systemd|urandom)/random-seed|systemd/credential\\.secret)"
              + "|/etc/((passwd|group|shadow|gshadow|subuid|subgid)-|lvm/(archive|backup|devices)/.*)"
              + "|/var/lib/cloud/(data|instances?|sem)(/.*)?"
              + "|/(boot|efi)/(grub/grubenv|grub2?/device\\.map|.*loader/random-seed|.*0-rescue.*)"
              + "|.*/lost\\+found(/.*)?",
          Pattern.DOTALL);

  /** Caches and state that programs regenerate, and that therefore never conflict. */
  private static final Pattern REGENERATED =
      Pattern.compile(
          "/var/(cache|lib/dpkg)/.*"
              + "|/var/lib/(ucf/.*|shells\\.state)|/(boot|efi)/.*/grubenv"
              + "|.*/__pycache__/.*",
          Pattern.DOTALL);

  /** Keys, identifiers and state that differ in every build of the same system. */
  private static final Pattern UNIQUE_TO_BUILD =
      Pattern.compile(
          "/etc/(adjtime|blkid\\.tab.*|hostid|iscsi/initiatorname\\.iscsi|nvme/host(id|nqn)"
              + "|dropbear/.*_host_key.*|ssl/(certs|private)/ssl-cert-snakeoil\\.(pem|key)"
              + "|pki/tls/(certs|private)/(localhost|postfix)\\.\\w+|mysql/debian\\.cnf"
              + "|popularity-contest\\.conf|udev/rules\\.d/70-persistent-net\\.rules"
              + "|(netplan|network/interfaces\\.d)/50-cloud-init(\\.yaml)?)"
              + "|/var/lib/(chrony|dhcp|dhclient|dhcpcd|logrotate|NetworkManager|[mp]locate)/.*"
              + "|/var/lib/dkms/mok\\.\\w+|/var/backups/.*|/(etc|var)/\\.updated"
              + "|/(root|home/[^/]+)/\\.(bash_history|lesshst|viminfo|wget-hsts)"
              + "|/swap(file|\\.img)?",
          Pattern.DOTALL);

  private static final Pattern DATABASE =
      Pattern.compile("/var/lib/(postgresql|pgsql|mysql|mariadb|mongo(db)?|ldap)");

  private ExcludedFiles() {}

  public static boolean isUniqueToBuild(String path) {
    return UNIQUE_TO_BUILD.matcher(path).matches();
  }

  /** Every build initializes a new database, whose files would corrupt the image's. */
  public static boolean isDatabase(String directory) {
    return DATABASE.matcher(directory).matches();
  }

  public static boolean isExcluded(String path) {
    return EXCLUDED.matcher(path).matches();
  }

  public static boolean isRegenerated(String path) {
    return REGENERATED.matcher(path).matches();
  }
}
