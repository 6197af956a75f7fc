package io.intarsia.library.backup;

import java.io.IOException;
import java.util.List;

/** What a library knows of the backups of VMs. */
public interface BackupRecords {

  /** Eight hexadecimal digits that tell this store from others, whatever its address is. */
  String storeId() throws IOException;

  /** Notes how a backup went. That needs the right to add versions to its image. */
  void report(BackupAttempt attempt) throws IOException;

  /** The VMs whose images the user may read, by name. */
  List<BackupStatus> list() throws IOException;

  /**
   * Takes a VM off the list; its versions stay. That needs the right {@code admin} to its image.
   *
   * @param vm its UUID, or a name that no other VM has
   */
  void forget(String vm) throws IOException;
}
