package io.intarsia.catalog;

import java.util.Locale;

/** What a {@link Gap} leaves out. */
public enum GapKind {
  // Reading the files of a version

  /** A partition, volume or disk whose files are unknown. */
  PARTITION,
  /** A file system whose listing is incomplete or may be wrong. */
  LISTING,
  /** A mount of the guest that was not followed. */
  MOUNT,
  /** Files whose contents could not be read. */
  CONTENT,
  /** A package database that could not be read completely. */
  PACKAGE_DATABASE,
  /** Files that the full-text index lacks. */
  TEXT_INDEX,

  // Any command

  /** A step of the command that could not be done, such as a verification. */
  STEP,

  // Scans and updates

  /** Advisories that are stale, missing or unreadable. */
  FEED,
  /** A distribution for which no advisories are published. */
  NO_FEED,
  /** A release that no longer gets advisories. */
  END_OF_LIFE,
  /** Packages that could not be compared with advisories for another reason. */
  UNCHECKED_PACKAGES,
  /** A package version, or a base, that came with a withdrawn release. */
  WITHDRAWN,
  /** A repository that could not be read. */
  UNREACHABLE,
  /** A package that did not get its update. */
  KEPT_BACK,
  /** A package whose update is only in a later version of a frozen repository. */
  FROZEN,
  /** A change of a base that a rebase did not apply, such as a new boot loader. */
  BASE_CHANGE,
  /** The source of a download, or a base, that was not checked for a newer version. */
  UPSTREAM,

  // Backups and restores

  /** A disk that a backup lacks, or whose copy may be inconsistent. */
  BACKUP_DISK,
  /** A kernel, the UEFI variables or the TPM state that a backup lacks. */
  BACKUP_FILE,
  /** A disk or file that {@code restore --replace} has left as it was. */
  ROLLBACK,
  ;

  /** The name in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
