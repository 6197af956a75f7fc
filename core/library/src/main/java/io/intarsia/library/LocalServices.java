package io.intarsia.library;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.catalog.Image;
import io.intarsia.library.attempt.PatchTimers;
import io.intarsia.library.attempt.RunSummaries;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.boot.Boots;
import io.intarsia.library.directory.ServiceImages;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.DefaultChanges;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.live.StoreHosts;
import io.intarsia.library.openstack.CloudImages;
import io.intarsia.library.overview.CloudOffers;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.LocalPublications;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.StoredFindings;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.workspace.ReportCache;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A library with the services that need direct access to its store, which may also be a cluster or
 * a mirror.
 */
public interface LocalServices extends LibraryServices {
  String REFUSAL =
      "this operation needs direct access to the store: run it on the server, with --store DIR";

  /** Refuses a library that {@link Libraries} did not open. */
  static LocalServices of(Library library) throws LibraryException {
    if (library instanceof LocalServices local) {
      return local;
    }
    throw new LibraryException(REFUSAL);
  }

  @Override
  default LocalServices local() {
    return this;
  }

  @Override
  StoredBackups backups();

  @Override
  LocalPublications publishing();

  StableFiles stableFiles();

  /** The hidden images of internal services. Only for administrators. */
  ServiceImages serviceImages() throws IOException;

  /** The OpenStack images. Only for administrators. */
  CloudImages cloudImages() throws IOException;

  LocalServices forUser(Principal principal);

  Principal principal();

  boolean isEncrypted() throws IOException;

  /**
   * Follows a key rotation, as every other call does, but reads only the key file.
   *
   * @return the ID of the key in use; 0 if there is none
   * @throws io.intarsia.store.error.KeyException if the library's key was removed before a
   *     rotation, and its source has no valid one
   */
  int checkKey() throws IOException;

  /**
   * Removes a key and creates a data key in one step; returns its number. Only for administrators.
   */
  int removeKeyAndRotate(int id) throws IOException;

  /** Asks for the key of an encrypted store now, rather than in the first call that needs it. */
  void openKeys() throws IOException;

  /**
   * Creates a data key unless the last rotation followed the last removal of a key, and returns the
   * number of the newest. Only for administrators.
   */
  int resumeRotation() throws IOException;

  /** The known mirrors that may lack this data key. Only for administrators. */
  List<String> mirrorsBefore(int dataKey) throws IOException;

  /** The files that services, such as the server, keep in the store. Only for administrators. */
  ServiceFiles serviceFiles() throws IOException;

  /**
   * Transfers a user's images and permissions to another user name. Only for administrators.
   *
   * @throws LibraryException if the user has live images
   */
  void renameUser(String from, String to) throws IOException;

  /** The boot traces, which record what each version reads while it boots. */
  Boots boots();

  /** Looks a version up in the catalog. Unlike {@link #show}, it reads nothing of its disks. */
  VersionFinder.Found version(ImageReference image) throws IOException;

  /** The hosts, nodes and servers that share the store. */
  StoreHosts hosts();

  DefaultChanges defaults();

  /** The stored results of scans. */
  StoredFindings findings();

  /** What the recent runs of {@code patch} have done with the user's images. */
  List<RunSummaries.Summary> patchSummaries(Instant now) throws IOException;

  /** The releases and candidates of the runs of {@code patch} that are in progress. */
  List<ImageReference> versionsOfUnfinishedPatches(Instant now) throws IOException;

  /** The timers that have stopped patching the user's images. */
  List<PatchTimers.Stopped> stoppedPatchTimers(Instant now) throws IOException;

  /** A summary of the library: damage, outdated images and space usage. */
  Overview overview() throws IOException;

  CloudOffers cloudOffers(List<String> images) throws IOException;

  /** Keeps a report that depends only on the records; see {@link ReportCache}. */
  <T> T cached(Object name, IoSupplier<T> report) throws IOException;

  /** The {@link #log} of all images, with one entry for a commit and the check-in that it made. */
  List<LogEntry> activity(@Nullable Instant since) throws IOException;

  /** The catalog entries of all images, keyed by name. Faster than {@link #list}. */
  Map<String, Image> images() throws IOException;

  /** The notes of all versions of an image. Far cheaper than showing each version. */
  List<String> notes(String image) throws IOException;

  /** Lets a server take samples on days when nothing is written. */
  void recordUsage();

  /** Repairs the store from these stores and image files, and then from the mirrors. */
  RepairResult repair(
      List<Path> from, List<StoreBackend> mirrors, KeySource fromKeys, Progress progress)
      throws IOException;
}
