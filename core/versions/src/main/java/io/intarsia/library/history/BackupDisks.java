package io.intarsia.library.history;

import java.io.IOException;
import java.util.Set;

/**
 * Lists the disks of an image's versions for retention, by their libvirt targets ({@code vda}).
 * Both sets are empty for a version that is damaged or is not a VM backup.
 */
public interface BackupDisks {
  /** The UUID of the VM that a version is a backup of; empty if there is none, or it is lost. */
  String vm(int version) throws IOException;

  /** The disks that a version contains. */
  Set<String> stored(int version) throws IOException;

  /** The disks that the VM had, including those that were excluded from the backup. */
  Set<String> defined(int version) throws IOException;
}
