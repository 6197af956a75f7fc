package io.intarsia.library;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.transfer.Transfer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A local or remote library with the services that Intarsia's own commands use. */
public interface LibraryServices extends Library {
  /**
   * Converts a library that a program has passed in.
   *
   * @throws IllegalArgumentException if the program has implemented {@link Library} itself
   */
  static LibraryServices of(Library library) {
    if (library instanceof LibraryServices services) {
      return services;
    }
    throw new IllegalArgumentException("the library was not opened by Libraries");
  }

  /** Gives caches and deployments on other hosts access to the contents of this library. */
  Contents contents();

  /** The live images: writable copy-on-write disks backed by stored versions. */
  LiveRecords liveRecords();

  /** The outcomes of VM backups. */
  BackupRecords backups();

  /** Returns this library as the sender or receiver of a transfer between two stores. */
  Transfer transfer();

  /**
   * Streams a file or a tree to another host, which extracts it with {@link
   * io.intarsia.library.extract.ReceivedTree}.
   */
  @Remote(name = "tree", needs = Permission.READ)
  void sendTree(PathReference path, OutputStream out, Progress progress) throws IOException;

  Coverage coverage();

  EditService edits();

  Inspection inspection();

  PublishService publishing();

  RecoveryService recovery();

  ReleaseService releases();

  SpaceService space();

  /** An NBD server or mount registers here, so that reads wait out the store's outages. */
  default DiskServers diskServers() {
    return new DiskServers();
  }

  /** Whether the store is itself a mirror, so that reading means downloading. */
  default boolean isMirror() {
    return false;
  }

  /** Up to {@code limit} versions that are not removed, newest first. */
  default List<VersionSummary> newestVersions(String name, int limit) throws IOException {
    return versions(name).reversed().stream().limit(limit).toList();
  }

  /** Why the caller does not trust a version, as a clause; null if they do. */
  default @Nullable String distrust(ImageReference version) throws IOException {
    return show(version).distrust();
  }

  /** This library if this process accesses its store directly, otherwise null. */
  default @Nullable LocalServices local() {
    return null;
  }

  /** The server's side of a service that a higher module defines; null for a local library. */
  default <S> @Nullable S remote(Class<S> service) {
    return null;
  }
}
