package io.intarsia.maintain.rebase.files;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules for files that programs maintain, and that are therefore not merged like the others.
 * Those that depend on the disk or its kernels are {@link BootFile}s.
 */
public enum StateFile {
  TEMPORARY(Kind.EXCLUDED, "/(dev|proc|sys|run|tmp|var/tmp)/.*|.*/lost\\+found(/.*)?"),
  LOGS(Kind.EXCLUDED, "/var/log/.*"),
  PACKAGE_DATABASES(
      Kind.EXCLUDED,
      "/var/lib/dpkg/(?!arch$|statoverride$|alternatives/).*|/var/(lib|cache)/apt/.*"),
  IDENTITY(
      Kind.EXCLUDED,
      "/etc/(hostname|machine-id|resolv\\.conf|ssh/ssh_host_.*)"
          + "|/var/lib/(dbus/machine-id|(systemd|urandom)/random-seed|systemd/credential\\.secret)"
          + "|/var/lib/cloud/(data|instances?|sem)(/.*)?"
          + "|/(boot|efi)/(grub/grubenv|grub2?/device\\.map|.*loader/random-seed|.*0-rescue.*)"),
  BACKUP_COPIES(
      Kind.EXCLUDED,
      "/etc/((passwd|group|shadow|gshadow|subuid|subgid)-|lvm/(archive|backup|devices)/.*)"),

  CACHES(Kind.CACHE, "/var/cache/.*|.*/__pycache__/.*"),
  PACKAGE_STATE(Kind.CACHE, "/var/lib/(dpkg/.*|ucf/.*|shells\\.state)"),
  BOOT_STATE(Kind.CACHE, "/(boot|efi)/.*/grubenv"),

  BUILD_KEYS(
      Kind.UNIQUE_TO_BUILD,
      "/etc/(hostid|iscsi/initiatorname\\.iscsi|nvme/host(id|nqn)"
          + "|dropbear/.*_host_key.*|ssl/(certs|private)/ssl-cert-snakeoil\\.(pem|key)"
          + "|pki/tls/(certs|private)/(localhost|postfix)\\.\\w+|mysql/debian\\.cnf"
          + "|popularity-contest\\.conf)|/var/lib/dkms/mok\\.\\w+"),
  BUILD_TRACES(
      Kind.UNIQUE_TO_BUILD,
      "/etc/(adjtime|blkid\\.tab.*|udev/rules\\.d/70-persistent-net\\.rules"
          + "|(netplan|network/interfaces\\.d)/50-cloud-init(\\.yaml)?)"
          + "|/var/lib/(chrony|dhcp|dhclient|dhcpcd|logrotate|NetworkManager|[mp]locate)/.*"
          + "|/var/backups/.*|/(etc|var)/\\.updated"
          + "|/(root|home/[^/]+)/\\.(bash_history|lesshst|viminfo|wget-hsts)"
          + "|/swap(file|\\.img)?"),

  DATABASES(Kind.DATABASE, "/var/lib/(postgresql|pgsql|mysql|mariadb|mongo(db)?|ldap)"),

  LIBRARIES("/etc/ld\\.so\\.cache", "ldconfig"),
  DEBIAN_CERTIFICATES(
      "/etc/ssl/certs/(ca-certificates\\.crt|java/cacerts)", "update-ca-certificates"),
  RPM_CERTIFICATES("/etc/pki/ca-trust/extracted/.*", "update-ca-trust extract"),
  LOCALES("/usr/lib/locale/locale-archive", "locale-gen"),
  HARDWARE("/etc/udev/hwdb\\.bin", "systemd-hwdb update"),
  PACKAGED_HARDWARE("(/usr)?/lib/udev/hwdb\\.bin", "systemd-hwdb --usr update"),
  JOURNAL_CATALOG("/var/lib/systemd/catalog/database", "journalctl --update-catalog"),
  MAIL_ALIASES("/etc/aliases\\.db", "newaliases"),
  MAILCAP("/etc/mailcap", "update-mime"),
  MIME_TYPES("/usr/share/mime/(?!packages).*", "update-mime-database /usr/share/mime"),
  INFO_PAGES("/usr/share/info/dir(\\.old)?", "update-info-dir"),
  SCHEMAS(
      "/usr/share/glib-2\\.0/schemas/gschemas\\.compiled",
      "glib-compile-schemas /usr/share/glib-2.0/schemas");

  private enum Kind {
    EXCLUDED,
    CACHE,
    UNIQUE_TO_BUILD,
    DATABASE,
    GENERATED
  }

  private static final StateFile[] RULES = values();

  private final Kind kind;
  private final Pattern paths;
  private final String command;

  StateFile(Kind kind, String paths) {
    this(kind, paths, "");
  }

  StateFile(String paths, String command) {
    this(Kind.GENERATED, paths, command);
  }

  StateFile(Kind kind, String paths, String command) {
    this.kind = kind;
    this.paths = Pattern.compile(paths, Pattern.DOTALL);
    this.command = command;
  }

  /** Never taken from the base: the system's identity, history and package databases. */
  public static boolean isExcluded(String path) {
    return find(Kind.EXCLUDED, path) != null;
  }

  /** Renewed by programs when they need it. If both sides changed it, the image's copy stays. */
  public static boolean isCache(String path) {
    return find(Kind.CACHE, path) != null;
  }

  /** Keys, identifiers and state that differ in every build of the same system. */
  public static boolean isUniqueToBuild(String path) {
    return find(Kind.UNIQUE_TO_BUILD, path) != null;
  }

  /** Every build initializes a new database, whose files would corrupt the image's. */
  public static boolean isDatabase(String directory) {
    return find(Kind.DATABASE, directory) != null;
  }

  /** Compiled from other files by a program, which a rebase or a package's script runs again. */
  public static boolean isGenerated(String path) {
    return generating(path) != null;
  }

  /** The rule of a {@linkplain #isGenerated generated} file; null for any other. */
  public static @Nullable StateFile generating(String path) {
    return find(Kind.GENERATED, path);
  }

  private static @Nullable StateFile find(Kind kind, String path) {
    for (StateFile rule : RULES) {
      if (rule.kind == kind && rule.paths.matcher(path).matches()) {
        return rule;
      }
    }
    return null;
  }

  /** What generates the files in the image. */
  public String command() {
    return command;
  }

  public String program() {
    return command.split(" ", -1)[0];
  }
}
