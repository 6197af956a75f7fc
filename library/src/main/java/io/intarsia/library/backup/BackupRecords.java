package io.intarsia.library.backup;

import java.io.IOException;

/** What a library knows of the backups of VMs. */
public interface BackupRecords {

  /** Eight hexadecimal digits that tell this store from others, whatever its address is. */
  String storeId() throws IOException;

  /** Notes how a backup went. That needs the right to add versions to its image. */
  void report(BackupAttempt attempt) throws IOException;
}
