package io.intarsia.library.deploy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkout.GuestSectors;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.frame.Fingerprints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** The disk to deploy, from a local store or a server. Not thread-safe. */
interface Origin {
  /** {@code NAME@V}. */
  String name();

  String image();

  /** The id of the version. */
  Fingerprint manifest();

  StoredDisk disk();

  BlockMap map();

  GuestSectors sectors() throws IOException;

  /** The keys that encrypt a cache of this store. */
  StoreKeys keys() throws IOException;

  /** How to verify chunks; null if this host cannot. */
  @Nullable Fingerprints fingerprints() throws IOException;

  /**
   * A source for the manifests and block map of the disk in a note; null if the store lacks them.
   */
  @Nullable ObjectSource objects(DeployedNote note) throws IOException;

  /** The ranges in which a file of unknown content may differ from the disk. */
  DiskUpdate.Differences differences(ByteSource file, ExecutorService threads) throws IOException;

  /** Writes all wanted chunks from the store. */
  void write(WantedChunks wanted, ExecutorService threads) throws IOException;

  /** Writes a new file by a faster method, if there is one; returns the bytes written. */
  OptionalLong checkOut(Path file, Progress progress) throws IOException;

  /** The number of the disk that a request selects. */
  static int number(DeployRequest request, String name, int disks) throws LibraryException {
    Integer number = request.disk();
    if (number == null && disks != 1) {
      throw new LibraryException(name + " has " + disks + " disks; choose one with --disk");
    }
    return number == null ? 0 : number;
  }
}
