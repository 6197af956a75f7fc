package io.intarsia.maintain.rebase.files;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for files that programs maintain, and that are therefore not merged like the others.
 * Those that depend on the disk or its kernels are {@link BootFile}s.
 */
public enum StateFile {
  TEMPORARY(Kind.EXCLUDED, "/(dev|proc|sys|run|tmp|var/tmp)/.*|.*/lost\\+found(/.*)?"),
  LOGS(Kind.EXCLUDED, "/var/log/.*"),
  /** Two histories cannot be merged file by file. The next commit records the rebase. */
  ETCKEEPER(Kind.EXCLUDED, "/etc/\\.((git|bzr|hg)(/.*)?|etckeeper)"),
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
  PACKAGE_CACHES(
      Kind.CACHE,
      "/var/lib/(command-not-found|swcatalog|app-info|apt-xapian-index|update-notifier"
          + "|ubuntu-release-upgrader|ubuntu-advantage/(apt-esm|messages))/.*"
          + "|/var/lib/(PackageKit/transactions\\.db|landscape/landscape-sysinfo\\.cache)"),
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

  SAVED_COPIES(Kind.BY_PRODUCT, ".*\\.((dpkg|ucf)-[a-z]+|rpm(new|save|orig|moved))"),
  KERNEL_MODULES(Kind.BY_PRODUCT, "(/usr)?/lib/modules/[^/]+(/.*)?"),

  PROGRAM_DIRECTORIES(
      Kind.SCRIPTED, "/(boot|efi|lib[^/]*|usr(?!/local/|/s?bin/)|var/(lib|backups))/.*"),
  DERIVED_SETTINGS(
      Kind.SCRIPTED,
      "/etc/(alternatives|rc.\\.d|ssl/certs|console-setup|crypto-policies/(back-ends|state)"
          + "|selinux/[^/]+)/.*|/etc/apt/apt\\.conf\\.d/01autoremove-(kernels|postgresql)"
          + "|/etc/(sgml|xml)/catalog.*|/etc/texmf/(ls-R|web2c/texmf\\.cnf)"
          + "|/etc/init\\.d/\\.depend\\..*|/(etc|var)/\\.updated|/\\.autorelabel"),

  LIBRARIES(
      "ldconfig",
      "/etc/ld.so.cache",
      "/etc/ld\\.so\\.conf(\\.d/.*)?|/(usr|lib\\w*|opt)/.*\\.so(\\.[\\d.]+)?"),
  /** The hooks maintain other stores, such as Java's, and act only on what the program reports. */
  DEBIAN_CERTIFICATES(
      "update-ca-certificates --fresh",
      "/etc/ssl/certs/ca-certificates.crt",
      "/etc/(ca-certificates\\.conf|ssl/certs/java/cacerts)|/usr/(local/)?share/ca-certificates/.*",
      "/etc/ssl/certs/(ca-certificates\\.crt|java/cacerts|\\p{XDigit}{8}\\.\\d+)"),
  RPM_CERTIFICATES(
      "update-ca-trust extract",
      "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
      "/(etc/pki/ca-trust/|usr/share/pki/ca-trust-)source/.*",
      "/etc/pki/ca-trust/extracted/.*"),
  /** A new profile has no effect until it is enabled, so only a conflict calls for the program. */
  PAM(
      "pam-auth-update",
      "",
      "",
      "/etc/pam\\.d/common-(account|auth|password|session(-noninteractive)?)|/var/lib/pam/.*"),
  LOCALES("locale-gen", "/usr/lib/locale/locale-archive", "/etc/locale\\.gen"),
  HARDWARE("systemd-hwdb update", "/etc/udev/hwdb.bin", "/(etc|(usr/)?lib)/udev/hwdb\\.d/.*"),
  PACKAGED_HARDWARE(
      "systemd-hwdb --usr update",
      "/usr/lib/udev/hwdb.bin",
      "/(etc|(usr/)?lib)/udev/hwdb\\.d/.*",
      "(/usr)?/lib/udev/hwdb\\.bin"),
  JOURNAL_CATALOG(
      "journalctl --update-catalog",
      "/var/lib/systemd/catalog/database",
      "/usr/(local/)?lib/systemd/catalog/.*"),
  MAIL_ALIASES("newaliases", "/etc/aliases.db", "/etc/aliases"),
  MAILCAP("update-mime", "/etc/mailcap", "/etc/mailcap\\.order|/usr/lib/mime/packages/.*"),
  MIME_TYPES(
      "update-mime-database /usr/share/mime",
      "/usr/share/mime/mime.cache",
      "/usr/share/mime/packages/.*",
      "/usr/share/mime/(?!packages).*"),
  INFO_PAGES(
      "update-info-dir",
      "/usr/share/info/dir",
      "/usr/share/info/.*\\.info.*",
      "/usr/share/info/dir(\\.old)?"),
  SCHEMAS(
      "glib-compile-schemas /usr/share/glib-2.0/schemas",
      "/usr/share/glib-2.0/schemas/gschemas.compiled",
      "/usr/share/glib-2\\.0/schemas/.*\\.(xml|override)");

  private enum Kind {
    EXCLUDED,
    CACHE,
    UNIQUE_TO_BUILD,
    DATABASE,
    BY_PRODUCT,
    SCRIPTED,
    GENERATED
  }

  private static final StateFile[] RULES = values();

  private final Kind kind;
  private final Pattern paths;
  private final String command;

  /** A path that exists if the image uses the program; usually its main output. */
  private final String witness;

  private final Pattern inputs;

  StateFile(Kind kind, String paths) {
    this(kind, paths, "", "", "");
  }

  StateFile(String command, String output, String inputs) {
    this(command, output, inputs, Pattern.quote(output));
  }

  StateFile(String command, String witness, String inputs, String outputs) {
    this(Kind.GENERATED, outputs, command, witness, inputs);
  }

  StateFile(Kind kind, String paths, String command, String witness, String inputs) {
    this.kind = kind;
    this.paths = Pattern.compile(paths, Pattern.DOTALL);
    this.command = command;
    this.witness = witness;
    this.inputs = Pattern.compile(inputs, Pattern.DOTALL);
  }

  /** Never taken from the base: the system's identity, history and package databases. */
  public static boolean isExcluded(String path) {
    return find(Kind.EXCLUDED, path) != null;
  }

  /** Whether it changes with nearly every run of a package manager, and is no setting. */
  public static boolean isRoutine(String path) {
    return isCache(path)
        || Stream.of(TEMPORARY, LOGS, ETCKEEPER, PACKAGE_DATABASES, BACKUP_COPIES)
            .anyMatch(rule -> rule.paths.matcher(path).matches());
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

  /** Merged like any other file, but it comes and goes with a package or a kernel. */
  public static boolean isByProduct(String path) {
    return find(Kind.BY_PRODUCT, path) != null;
  }

  /** Whether packages' scripts may rewrite the files there that no package ships. */
  public static boolean belongsToPrograms(String path) {
    return find(Kind.SCRIPTED, path) != null;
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

  /**
   * Whether a merge of these paths outdates the image's generated files: it brings an input, but
   * not everything that is generated from it.
   */
  public boolean isOutdatedBy(Set<String> merged, SystemFiles image) throws IOException {
    return !witness.isEmpty()
        && (!merged.contains(witness) || hasHooks(image))
        && merged.stream().anyMatch(inputs.asMatchPredicate())
        && image.find(witness) != null;
  }

  private boolean hasHooks(SystemFiles image) throws IOException {
    return this == DEBIAN_CERTIFICATES
        && !image.children("/etc/ca-certificates/update.d").isEmpty();
  }

  /** What generates the files in the image. */
  public String command() {
    return command;
  }

  public String program() {
    return command.split(" ", -1)[0];
  }
}
