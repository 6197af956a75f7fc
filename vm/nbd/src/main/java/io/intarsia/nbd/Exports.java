package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.List;

/** The disks that a server offers. Safe for use by several threads at once. */
public interface Exports {

  /** The names to list to clients. Unlisted exports may still be opened. */
  List<String> names() throws IOException;

  /**
   * Opens a disk for its first client; the server closes it after the last. Only a {@link
   * io.intarsia.bytes.WritableDisk} is writable. Clients see the message of any exception.
   */
  ByteSource open(String name) throws IOException;

  /** Whether a writable disk is limited to one client at a time. */
  default boolean admitOne() {
    return false;
  }

  /** Whether all exports are read-only. */
  default boolean areReadOnly() {
    return false;
  }
}
