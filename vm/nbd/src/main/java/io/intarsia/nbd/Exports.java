package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.List;

/** The disks that a server offers. Safe for use by several threads at once. */
public interface Exports {

  /** What a client gets that asks for a list. An export that is not in it may still be opened. */
  List<String> names() throws IOException;

  /**
   * Opens a disk for the first of its clients; the server closes it after the last one. Clients may
   * write to an {@link io.intarsia.bytes.WritableDisk}, and only read any other source.
   *
   * @throws IOException when there is no such disk, or it cannot be opened; clients get the message
   */
  ByteSource open(String name) throws IOException;

  /** Whether one client at a time may have a disk that can be written. */
  default boolean admitOne() {
    return false;
  }

  /** Whether clients may only read, whatever a disk is. */
  default boolean areReadOnly() {
    return false;
  }
}
