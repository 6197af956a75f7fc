package io.intarsia.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.edited.EditedFiles;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.history.AccessRequest;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.OwnerRequest;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.maintenance.OptimizeResult;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.patch.PatchVisitor;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.repair.HealResult;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.scan.ScanResult;
import io.intarsia.library.scan.ScanVisitor;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.PackageVisitor;
import io.intarsia.library.search.PathRanking;
import io.intarsia.library.search.RankedPaths;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.SearchVisitor;
import io.intarsia.library.search.TextIndexed;
import io.intarsia.library.similarity.SharedBytes;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.view.FileVisitor;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.ReencryptResult;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A library of images in one store, with the operations that the commands offer. Obtain one from
 * {@link Libraries}. Each method opens only what it needs; for example, listing images does not
 * open the chunk store.
 *
 * <p>A library is thread-safe, and several libraries may be open on one store, in one process or
 * many. A read sees everything that was committed before it began. Each concurrent call uses up to
 * 64 MiB of memory for the data that it reads. {@link #close} lets running calls finish.
 *
 * <p>Methods throw {@link LibraryException} if a request cannot be carried out (an unknown name, a
 * rejected source), the store's exceptions for damage and format version mismatches, and {@link
 * IOException} for I/O errors on the host.
 */
public interface Library extends AutoCloseable {

  /** The store's directory. */
  Path directory();

  /** The maximum size of a chunk, in bytes. */
  @Remote(name = "chunk-size", needs = Permission.NONE)
  int chunkSize() throws IOException;

  /** Checks in the image that the request specifies as a new version. */
  CheckInResult checkIn(CheckInRequest request, Progress progress) throws IOException;

  /**
   * Checks in an image from a stream or a byte source that the caller supplies.
   *
   * @param request must not specify a file
   */
  @Remote(name = "checkin", needs = Permission.WRITE)
  CheckInResult checkIn(GivenImage image, CheckInRequest request, Progress progress)
      throws IOException;

  /**
   * Checks in a disk incrementally. Only the changed ranges and file system metadata are read from
   * the disk; everything else is taken from the stored base version.
   *
   * @param request must not specify a file or a format
   */
  CheckInResult checkIn(ChangedDisk disk, CheckInRequest request, Progress progress)
      throws IOException;

  /**
   * Checks in the disks of a VM as one version. If a disk has a list of changed ranges, only those
   * ranges are read, unless the base is damaged (see {@link GivenMachine.Changes}).
   *
   * @param request must not specify a file or a format
   */
  @Remote(name = "checkin-machine", needs = Permission.WRITE)
  CheckInResult checkIn(GivenMachine machine, CheckInRequest request, Progress progress)
      throws IOException;

  /** Checks out a disk to the file in the request, or to {@code out} if the request has no file. */
  @Remote(name = "checkout", needs = Permission.READ)
  CheckOutResult checkOut(CheckOutRequest request, OutputStream out, Progress progress)
      throws IOException;

  /**
   * Updates a file to match a version's disk, reusing data in the file or in a local cache and
   * writing only the differences. After a failure or interruption, the file is not a valid disk
   * until the call is repeated.
   */
  DeployResult deploy(DeployRequest request, Progress progress) throws IOException;

  /**
   * Fills a local cache with the contents that the most default versions share. A repeated call
   * fetches only what is missing and evicts contents that are no longer selected.
   */
  CacheResult fillCache(CacheRequest request, Progress progress) throws IOException;

  /**
   * Opens a stored disk for thread-safe random access. Disks are numbered from 0.
   *
   * <p>Garbage collection keeps the data of an open disk, even if its version is removed or this
   * library is closed first. It frees unrelated data within about a minute, and the data of a
   * removed version after the disk is closed. Reading from a closed disk throws {@link
   * java.nio.channels.ClosedChannelException}.
   */
  @Remote(name = "disk", needs = Permission.READ)
  ByteSource openDisk(ImageReference image, int disk) throws IOException;

  /**
   * Opens a stored disk by version id, which is the hexadecimal fingerprint of the image manifest.
   * This also works for a removed version whose data is still in the store, for example because it
   * backs a live image.
   */
  ByteSource openDisk(String id, int disk) throws IOException;

  /**
   * Opens the original image file of a version for thread-safe random access. The file is available
   * if it was checked in with {@link CheckInRequest#withFileKept}. Garbage collection and closing
   * behave as for {@link #openDisk(ImageReference, int)}.
   *
   * @throws LibraryException if the file was not kept
   */
  @Remote(name = "file", needs = Permission.READ)
  ByteSource openFile(ImageReference image) throws IOException;

  /** Opens the file trees of all versions for thread-safe random access. */
  OpenTrees openTrees() throws IOException;

  /** Lists the images that have at least one version, sorted by name. */
  @Remote(name = "list", needs = Permission.READ)
  List<ImageSummary> list() throws IOException;

  /**
   * Lists the versions of an image, oldest first, excluding removed ones. Their numbers ascend,
   * unless a push or pull has added an older version under a new number.
   */
  @Remote(name = "versions", needs = Permission.READ)
  List<VersionSummary> versions(String name) throws IOException;

  /** Returns the summary of one image, as in {@link #list}. */
  @Remote(name = "image", needs = Permission.READ)
  ImageSummary image(String name) throws IOException;

  /**
   * Lists removed versions, sorted by image and number.
   *
   * @param name the image to list, or null for all images
   */
  @Remote(name = "removed", needs = Permission.READ)
  List<VersionSummary> removed(@Nullable String name) throws IOException;

  /** Returns the details of a version, including its disks, partitions and file systems. */
  @Remote(name = "show", needs = Permission.READ)
  VersionDetails show(ImageReference image) throws IOException;

  /** Returns the operating system and the installed packages of a version. */
  @Remote(name = "software", needs = Permission.READ)
  InstalledSoftware software(ImageReference image) throws IOException;

  /**
   * Returns the hexadecimal SHA-256 of a disk's raw content. It is computed on first use and then
   * cached. Disks are numbered from 0.
   */
  @Remote(name = "digest", needs = Permission.READ)
  String digest(ImageReference image, int disk, Progress progress) throws IOException;

  /**
   * Visits a file, or a directory followed by its entries and, if {@code recursive}, all
   * descendants.
   */
  @Remote(name = "ls", needs = Permission.READ)
  void ls(PathReference path, boolean recursive, FileVisitor visitor) throws IOException;

  /** Writes a regular file's bytes; symbolic links are followed inside the image. */
  @Remote(name = "cat", needs = Permission.READ)
  void cat(PathReference path, OutputStream out) throws IOException;

  /**
   * Extracts a file or a tree into a host directory, and never writes outside it. The result lists
   * what could not be preserved or written, including damaged files.
   */
  ExtractResult extract(PathReference path, Path directory, Progress progress) throws IOException;

  /**
   * Lists the files that were added, removed or modified in {@code b} relative to {@code a}. The
   * result holds all their paths in memory.
   */
  @Remote(name = "compare", needs = Permission.READ)
  Comparison compare(ImageReference a, ImageReference b) throws IOException;

  /**
   * Expands a path that may contain {@code *}, {@code ?} and {@code [...]}. The result is never
   * empty.
   */
  @Remote(name = "expand", needs = Permission.READ)
  List<PathReference> expand(PathReference pattern) throws IOException;

  /**
   * Writes files and trees as a tar archive, with the same names as {@link #extract}. The result
   * lists what could not be preserved or written, including damaged files.
   */
  @Remote(name = "tar", needs = Permission.READ)
  ExtractResult extractTar(List<PathReference> paths, OutputStream out, Progress progress)
      throws IOException;

  /**
   * Compares two files or directory trees, following symbolic links to reach them. All paths in the
   * result are expressed under the second path, even for files that exist only under the first.
   */
  @Remote(name = "compare-paths", needs = Permission.READ)
  Comparison compare(PathReference a, PathReference b) throws IOException;

  /** Visits the files that differ between two versions, with a patch for each text file. */
  @Remote(name = "patch", needs = Permission.READ)
  void patch(ImageReference a, ImageReference b, PatchVisitor visitor) throws IOException;

  /**
   * Visits the differences between two files or directory trees, with a patch for each text file.
   */
  @Remote(name = "patch-paths", needs = Permission.READ)
  void patch(PathReference a, PathReference b, PatchVisitor visitor) throws IOException;

  /**
   * Reports how many bytes of file content versions have in common.
   *
   * @param versions the versions to compare with each other; a single version is compared with the
   *     default versions of all other images, and an empty list compares all default versions
   * @param bySystem whether to group versions by operating system
   */
  @Remote(name = "similarity", needs = Permission.READ)
  List<SharedBytes> similarity(List<ImageReference> versions, boolean bySystem) throws IOException;

  /** Visits the files that match a query. */
  @Remote(name = "search", needs = Permission.READ)
  void search(SearchQuery query, SearchVisitor visitor) throws IOException;

  /**
   * Like {@link #search}, but reports each path once, regardless of how many versions contain it.
   * Without a full-text index, a text query finds nothing and all versions count as not indexed.
   *
   * @param query must not specify an owner
   * @param most the maximum number of paths to return; the total counts all matches
   */
  RankedPaths searchPaths(SearchQuery query, PathRanking ranking, int most) throws IOException;

  /**
   * Finds the versions whose id, disk or image file has the given SHA-256. A disk matches only
   * after {@link #digest} has computed its SHA-256.
   *
   * @param sha256 64 hexadecimal digits
   */
  List<ImageReference> searchVersions(String sha256) throws IOException;

  /** Lists the versions in the scope of a text query that are not fully indexed yet. */
  @Remote(name = "unread-text", needs = Permission.READ)
  List<ImageReference> withUnreadText(SearchQuery query) throws IOException;

  /** Visits the matching packages of each version that satisfies all conditions of the query. */
  @Remote(name = "search-packages", needs = Permission.READ)
  void searchPackages(PackageQuery query, PackageVisitor visitor) throws IOException;

  /**
   * Adds one batch of text files to the full-text index for {@link SearchQuery#text}. Call it
   * repeatedly until no files are left; it is safe to stop between calls.
   *
   * @param maxBytes the batch size; no further file is opened once this many bytes have been read
   */
  @Remote(name = "index-text", needs = Permission.ADMINISTRATOR)
  TextIndexed indexText(long maxBytes, Progress progress) throws IOException;

  /**
   * Runs a scanner on the files of the given versions, and visits the files with findings.
   * Identical contents are scanned only once.
   *
   * @param temporary a local directory with space for 256 MiB of files, or for the largest file if
   *     that is larger
   */
  ScanResult scan(
      List<ImageReference> versions,
      ContentScanner scanner,
      Path temporary,
      ScanVisitor visitor,
      Progress progress)
      throws IOException;

  /**
   * Stores scan results for default versions, for display on the server's start page. Results are
   * ignored for images to which the user may not add versions. A token that may only add versions
   * reports only on its own.
   *
   * @param command the scanner's command; empty for a comparison with advisories
   */
  @Remote(name = "scan-report", needs = Permission.NONE)
  void reportScan(String command, List<ScanOutcome> outcomes) throws IOException;

  /** Returns the derivation tree that contains a version, rooted at its oldest ancestor. */
  @Remote(name = "provenance", needs = Permission.READ)
  ProvenanceNode provenance(ImageReference image) throws IOException;

  /** Lists the versions that a version is derived from, nearest first. */
  @Remote(name = "ancestors", needs = Permission.READ)
  List<Ancestor> ancestors(ImageReference image) throws IOException;

  /** The files that were edited in a version, or in those that it was made from. */
  @Remote(name = "edited-files", needs = Permission.READ)
  EditedFiles editedFiles(ImageReference image) throws IOException;

  /** Lists the versions of other images that are directly derived from any version of an image. */
  @Remote(name = "derived", needs = Permission.READ)
  List<VersionSummary> derived(String name) throws IOException;

  /** Lists the images whose parent image has a newer default version, sorted by name. */
  @Remote(name = "outdated", needs = Permission.READ)
  List<OutdatedImage> outdated() throws IOException;

  /**
   * Pins the default version, to which the bare image name refers. Undoing a rollback instead ends
   * the pin that the rollback has set.
   */
  @Remote(name = "set-default", needs = Permission.WRITE)
  void setDefault(String name, int version) throws IOException;

  /** Unpins the default version, so that the bare name refers to the newest version again. */
  @Remote(name = "unset-default", needs = Permission.WRITE)
  void unsetDefault(String name) throws IOException;

  /** Renames an image. Its versions keep their numbers. */
  @Remote(name = "rename", needs = Permission.OWNER)
  void rename(String oldName, String newName) throws IOException;

  /** Removes one version, unless it is protected. */
  @Remote(name = "remove", needs = Permission.OWNER)
  RemoveResult remove(ImageReference version, boolean dryRun) throws IOException;

  /** Removes all versions except the newest {@code keep} and the default version. */
  @Remote(name = "remove-but-last", needs = Permission.OWNER)
  RemoveResult removeAllButLast(String name, int keep, boolean dryRun) throws IOException;

  /**
   * Removes the versions that a retention policy does not keep. A pinned default version is removed
   * only by {@link Retention#NOTHING}, which fails if any version is protected.
   */
  @Remote(name = "remove-but", needs = Permission.OWNER)
  RemoveResult removeAllBut(String name, Retention stay, boolean dryRun) throws IOException;

  /**
   * Reports what garbage collection would free if the given versions were removed. Changes nothing.
   */
  @Remote(name = "gc-without", needs = Permission.OWNER)
  GcResult gcWithout(String name, List<Integer> versions, Progress progress) throws IOException;

  /** Locks or unlocks an image. While it is locked, versions cannot be added or removed. */
  @Remote(name = "lock", needs = Permission.WRITE)
  void setLocked(String name, boolean locked) throws IOException;

  /**
   * Locks an image.
   *
   * @param reason free text, or null
   * @param holderMayCommit whether the user of this library may still add versions
   */
  @Remote(name = "lock-by", needs = Permission.WRITE)
  void lock(String name, @Nullable String reason, boolean holderMayCommit) throws IOException;

  /**
   * Grants or revokes permissions on an image. The owner and administrators always have all
   * permissions.
   *
   * @throws LibraryException if the store has accounts, and a grantee is unknown to it and its host
   */
  @Remote(name = "access-unknown", needs = Permission.OWNER, positional = 3)
  void changeAccess(AccessRequest request) throws IOException;

  /** Short for {@link #changeAccess(AccessRequest)}, with grantees that must exist. */
  default void changeAccess(String name, List<AccessGrant> grants) throws IOException {
    changeAccess(name, grants, false);
  }

  /** Short for {@link #changeAccess(AccessRequest)}. */
  default void changeAccess(String name, List<AccessGrant> grants, boolean allowUnknown)
      throws IOException {
    changeAccess(new AccessRequest(name, grants, allowUnknown));
  }

  /**
   * Transfers the ownership of an image to another user.
   *
   * @throws LibraryException if the store has accounts, and the user is unknown to it and its host
   */
  @Remote(name = "set-owner-unknown", needs = Permission.OWNER, positional = 3)
  void setOwner(OwnerRequest request) throws IOException;

  /** Short for {@link #setOwner(OwnerRequest)}, with a user who must exist. */
  default void setOwner(String name, String owner) throws IOException {
    setOwner(name, owner, false);
  }

  /** Short for {@link #setOwner(OwnerRequest)}. */
  default void setOwner(String name, String owner, boolean allowUnknown) throws IOException {
    setOwner(new OwnerRequest(name, owner, allowUnknown));
  }

  /**
   * Sets the description of an image.
   *
   * @param description null to remove it
   */
  @Remote(name = "describe", needs = Permission.WRITE)
  void describe(String name, @Nullable String description) throws IOException;

  /** Adds, changes or removes labels of an image. */
  @Remote(name = "label", needs = Permission.WRITE)
  void label(String name, List<ImageLabel> labels) throws IOException;

  /**
   * Returns the change log, oldest entry first.
   *
   * @param name the image to report on, even if all its versions are removed; null for all images
   * @param since the earliest time to include, or null
   */
  @Remote(name = "log", needs = Permission.READ)
  List<LogEntry> log(@Nullable String name, @Nullable Instant since) throws IOException;

  /**
   * Indexes a stored version again with the current file system readers, and returns what they
   * recognize. The disk's content does not change.
   */
  @Remote(name = "reindex", needs = Permission.WRITE)
  CheckInResult reindex(ImageReference image, Progress progress) throws IOException;

  /** Returns the store's totals: the number of images, versions and chunks, and their sizes. */
  @Remote(name = "stats", needs = Permission.ADMINISTRATOR)
  LibraryStats stats() throws IOException;

  /**
   * Frees unreferenced data or, with {@code dryRun}, only reports how much would be freed. In a
   * cluster, or a store that has a mirror, it may {@linkplain GcResult#deferredBytes leave some}.
   */
  @Remote(name = "gc", needs = Permission.ADMINISTRATOR)
  GcResult gc(boolean dryRun, Progress progress) throws IOException;

  /**
   * Repacks the data of the given versions so that it is stored together, and frees unused data.
   *
   * @param versions empty for the newest version of each image
   * @param dryRun only report the expected effect
   */
  @Remote(name = "optimize", needs = Permission.ADMINISTRATOR)
  OptimizeResult optimize(List<ImageReference> versions, boolean dryRun, Progress progress)
      throws IOException;

  /** Verifies the store and records any damage. */
  @Remote(name = "verify", needs = Permission.ADMINISTRATOR)
  VerifyResult verify(VerifyRequest request, Progress progress) throws IOException;

  /**
   * Runs garbage collection if automatic collection is enabled and enough data is unused. Call it
   * after removing versions.
   *
   * @return the result; null if no collection was due or the user is not an administrator
   */
  @Remote(name = "gc-if-due", needs = Permission.NONE)
  @Nullable GcResult gcIfDue(Progress progress) throws IOException;

  /** Returns the settings that can be changed after the store is created. */
  @Remote(name = "settings", needs = Permission.ADMINISTRATOR)
  StoreSettings settings() throws IOException;

  /**
   * Changes the settings and returns the new values.
   *
   * @throws IllegalArgumentException if the new settings are invalid; nothing is changed
   */
  StoreSettings changeSettings(UnaryOperator<StoreSettings> change) throws IOException;

  /**
   * Returns messages about damage that reads have encountered and worked around so far, in files
   * other than packs.
   */
  List<String> damages();

  /**
   * Verifies the whole store and repairs as much as possible.
   *
   * @param from other stores and image files that may contain the lost data
   * @param fromKeys supplies the keys for those stores that are encrypted
   */
  RepairResult repair(List<Path> from, KeySource fromKeys, Progress progress) throws IOException;

  /**
   * Repairs damaged packs using only their parity data. An encrypted store needs no key for this.
   */
  HealResult heal(Progress progress) throws IOException;

  /** Rebuilds the chunk index from the packs. */
  void rebuildIndex(Progress progress) throws IOException;

  /** Rebuilds the catalog from the store's records. */
  void rebuildCatalog() throws IOException;

  /**
   * Lists the keys that unlock the store. This and the following methods require an encrypted
   * store.
   */
  List<KeyInfo> keys() throws IOException;

  /** Adds a secret that unlocks the store, and returns the id of its key slot. */
  int addKey(Secret secret) throws IOException;

  /** Removes a key, but never the last. It can read new data until {@link #rotateKey} is called. */
  void removeKey(int id) throws IOException;

  /** Creates a new data key for future writes, and returns its number, starting at 1. */
  int rotateKey() throws IOException;

  /**
   * Re-encrypts the data that still uses older data keys, except for uncommitted writes to live
   * images. First creates a data key if a key was removed since the last rotation.
   */
  ReencryptResult reencrypt(Progress progress) throws IOException;

  @Override
  void close() throws IOException;
}
