package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.DiskServers;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The disks that a server offers. Safe for use by several threads at once. */
public interface Exports {

  /** The names to list to clients. Unlisted exports may still be opened. */
  List<String> names() throws IOException;

  /**
   * What an export name stands for.
   *
   * @param name opens the disk at present
   * @param id never comes to mean another disk
   */
  record Disk(String name, String id) {}

  /** The disk for a new client; throws if the name is not exported. Empty means the only export. */
  default Disk resolve(String name) throws IOException {
    if (!name.isEmpty()) {
      return new Disk(name, name);
    }
    List<String> names = names();
    if (names.size() != 1) {
      throw new IOException(
          names.isEmpty()
              ? "this server has no exports"
              : "this server has several exports: specify one of them, such as '"
                  + resolve(names.getFirst()).name()
                  + "'");
    }
    return resolve(names.getFirst());
  }

  /** Called before a name is resolved for a new client, but not for one that reconnects. */
  default void prepare(String name) throws IOException {}

  /** The disk that a client got for this name earlier; null if it is gone or no longer exported. */
  default @Nullable Disk find(String name, String id) throws IOException {
    Disk disk = resolve(name);
    return disk.id().equals(id) ? disk : null;
  }

  /**
   * Opens a resolved disk for its first client; the server closes it after the last. Only a {@link
   * io.intarsia.bytes.WritableDisk} is writable. Clients see the message of any exception.
   */
  ByteSource open(String name) throws IOException;

  /** Who may use a writable disk at the same time. */
  enum Admission {
    ONE_CONNECTION,
    /** Any clients, of which one process may write. The server needs {@link ClientRecords}. */
    ONE_WRITER,
    ALL
  }

  /** The default suits a private socket for one program. */
  default Admission admission() {
    return Admission.ALL;
  }

  /** Where the server registers. The default suits disks that are not read from a store. */
  default DiskServers diskServers() {
    return new DiskServers();
  }

  /** Whether all exports are read-only. */
  default boolean areReadOnly() {
    return false;
  }
}
