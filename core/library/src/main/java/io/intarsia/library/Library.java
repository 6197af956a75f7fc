package io.intarsia.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.Contents;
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
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecords;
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
import io.intarsia.library.transfer.Transfer;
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
 * A library of images in one store: what the commands do. Every method opens what it needs and no
 * more, so that listing names does not open the chunk store.
 *
 * <p>Several threads may use a library at once, and several libraries, in one process or many, may
 * be open on one store. A call that reads sees what was committed before it began. A call beside
 * others takes memory of its own, up to 64 MiB for data that it reads. {@link #close} lets calls
 * under way end.
 *
 * <p>Errors: {@link LibraryException} for what cannot be done as asked (unknown names, refused
 * sources), the store's exceptions for damage and version mismatch, {@link IOException} for the
 * host.
 */
public interface Library extends AutoCloseable {

  /** The store's directory. */
  Path directory();

  /** Bytes up to which a chunk is cut. */
  int chunkSize() throws IOException;

  CheckInResult checkIn(CheckInRequest request, Progress progress) throws IOException;

  /**
   * Checks in an image of which the caller has the bytes.
   *
   * @param request names no file
   */
  default CheckInResult checkIn(GivenImage image, CheckInRequest request, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library can only check in files");
  }

  /**
   * Checks a disk in of which only some ranges may differ from a stored one. All else is taken from
   * the store: of the disk only these ranges are read, and what its file systems say of their
   * files.
   *
   * @param request names no file, and no format
   */
  default CheckInResult checkIn(ChangedDisk disk, CheckInRequest request, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library can only check in whole disks");
  }

  /**
   * Checks the disks of a machine in as one version. Of disks with changes only these are read.
   *
   * @param request names no file, and no format
   */
  default CheckInResult checkIn(GivenMachine machine, CheckInRequest request, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support checking in VMs");
  }

  /** Checks a disk out; without a file in the request, to {@code out}. */
  CheckOutResult checkOut(CheckOutRequest request, OutputStream out, Progress progress)
      throws IOException;

  /**
   * Makes a file the disk of a version, from what lies there or near; only what differs is written.
   * When this fails, or is interrupted, the file is no disk until the call is repeated.
   */
  default DeployResult deploy(DeployRequest request, Progress progress) throws IOException {
    throw new UnsupportedOperationException("this library does not support deploying disks");
  }

  /**
   * Fills a cache of this host with the contents that most default versions need. Called again, it
   * fetches only what is missing, and gives up what is not chosen any more.
   */
  default CacheResult fillCache(CacheRequest request, Progress progress) throws IOException {
    throw new UnsupportedOperationException("this library does not support filling a cache");
  }

  /** The contents of this library, for caches and deployments on other machines. */
  default Contents contents() {
    throw new UnsupportedOperationException("this library does not support reading file contents");
  }

  /**
   * Opens a stored disk to read any of its bytes, in any order and by several threads. Disks count
   * from 0.
   *
   * <p>gc deletes nothing that an open disk needs, also when the version is removed, and when this
   * library is closed before the disk. An open disk keeps nothing else: gc frees the rest within
   * about a minute, or after the disk is closed if its version was removed. Reads from a closed
   * disk fail with a {@link java.nio.channels.ClosedChannelException}.
   */
  default ByteSource openDisk(ImageReference image, int disk) throws IOException {
    throw new UnsupportedOperationException("this library does not support opening disks");
  }

  /**
   * The same of a version by its id, the fingerprint of its image manifest in hexadecimal. The
   * version may have been removed, as long as the store still has what it needs: it does where
   * something else keeps it, such as a live image.
   */
  default ByteSource openDisk(String id, int disk) throws IOException {
    throw new UnsupportedOperationException("this library does not support opening disks");
  }

  /**
   * Opens the image file that a version was checked in from, byte for byte: to read any of it, in
   * any order and by several threads. It is there after a check-in {@link
   * CheckInRequest#withFileKept}. What {@link #openDisk(ImageReference, int)} says of gc and of
   * closing is true of this, too.
   *
   * @throws LibraryException when the file was not kept
   */
  default ByteSource openFile(ImageReference image) throws IOException {
    throw new UnsupportedOperationException("this library does not support opening image files");
  }

  /** The live images: writable disks that stand on stored ones. */
  default LiveRecords liveRecords() {
    throw new UnsupportedOperationException("this library does not support live images");
  }

  /** How the backups of VMs went. */
  default BackupRecords backups() {
    throw new UnsupportedOperationException("this library does not support backups");
  }

  /** Opens the files in all versions, to read them in any order and by several threads. */
  default OpenTrees openTrees() throws IOException {
    throw new UnsupportedOperationException("this library does not support opening file trees");
  }

  /** This library as one side of a transfer between two stores. */
  default Transfer transfer() {
    throw new UnsupportedOperationException("this library does not support transferring versions");
  }

  /** Images with at least one version, by name. */
  List<ImageSummary> list() throws IOException;

  /** Versions of an image that are not removed, ascending. */
  List<VersionSummary> versions(String name) throws IOException;

  /** One line of {@link #list}. */
  default ImageSummary image(String name) throws IOException {
    throw new UnsupportedOperationException(
        "this library does not support filtering the image list");
  }

  /**
   * Versions that were removed, by image and number, with all that is still known of them.
   *
   * @param name of the only image that is asked about, or null for all
   */
  default List<VersionSummary> removed(@Nullable String name) throws IOException {
    throw new UnsupportedOperationException(
        "this library does not support listing removed versions");
  }

  VersionDetails show(ImageReference image) throws IOException;

  /** The operating system of a version, and the packages that are installed in it. */
  default InstalledSoftware software(ImageReference image) throws IOException {
    throw new UnsupportedOperationException("this library does not support listing software");
  }

  /**
   * SHA-256 of a disk's raw content in hexadecimal; computed on first demand and remembered. Disks
   * count from 0.
   */
  String digest(ImageReference image, int disk, Progress progress) throws IOException;

  /** Lists a file or directory: itself, then what is in it, then (recursively) below. */
  void ls(PathReference path, boolean recursive, FileVisitor visitor) throws IOException;

  /** Writes a regular file's bytes; symbolic links are followed inside the image. */
  void cat(PathReference path, OutputStream out) throws IOException;

  /**
   * Writes a file or a tree into a directory of the host, never outside it. Returns what could not
   * be kept or written, damaged files among it.
   */
  ExtractResult extract(PathReference path, Path directory, Progress progress) throws IOException;

  /**
   * Sends a file or a tree to a machine that extracts it there, by {@link
   * io.intarsia.library.extract.ReceivedTree}.
   */
  default void sendTree(PathReference path, OutputStream out, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support sending files");
  }

  Comparison compare(ImageReference a, ImageReference b) throws IOException;

  /**
   * The paths that one means whose names may hold {@code *}, {@code ?} and {@code [...]}, at least
   * one.
   */
  default List<PathReference> expand(PathReference pattern) throws IOException {
    return List.of(pattern);
  }

  /**
   * Writes files and trees as a tar archive, under the names that {@link #extract} gives them.
   * Returns what could not be kept or written, damaged files among it.
   */
  default ExtractResult extractTar(List<PathReference> paths, OutputStream out, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support writing archives");
  }

  /**
   * Compares two files or directories with what is below them; symbolic links are followed to them.
   * Paths in the result are those of the second version, also of what only the first has.
   */
  default Comparison compare(PathReference a, PathReference b) throws IOException {
    throw new UnsupportedOperationException("this library can only compare whole versions");
  }

  /** Visits the files that differ between two versions, with a patch of each text file. */
  default void patch(ImageReference a, ImageReference b, PatchVisitor visitor) throws IOException {
    throw new UnsupportedOperationException("this library does not support patches");
  }

  /** The same of two files or directories with what is below them. */
  default void patch(PathReference a, PathReference b, PatchVisitor visitor) throws IOException {
    throw new UnsupportedOperationException("this library does not support patches");
  }

  /**
   * Says how many bytes of files versions have in common.
   *
   * @param versions to compare with each other; one alone is compared with the default versions of
   *     all other images, and none means all of these
   * @param bySystem whether versions with the same operating system count as one
   */
  default List<SharedBytes> similarity(List<ImageReference> versions, boolean bySystem)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support reporting shared data");
  }

  void search(SearchQuery query, SearchVisitor visitor) throws IOException;

  /**
   * Finds what {@link #search} finds, but each path once, however many versions have it. Without an
   * index of words, a query for words finds nothing, and all versions count as unread.
   *
   * @param query names no owner
   * @param most how many of the best paths are wanted; all are counted
   */
  default RankedPaths searchPaths(SearchQuery query, PathRanking ranking, int most)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support ranking paths");
  }

  /**
   * The versions that have a SHA-256 as their id, or as that of a disk or of their image file. That
   * of a disk is known once {@link #digest} has computed it.
   *
   * @param sha256 64 hexadecimal digits
   */
  default List<ImageReference> searchVersions(String sha256) throws IOException {
    throw new UnsupportedOperationException("this library can only find versions by name");
  }

  /** The versions that a query for words is about whose text was not all read yet. */
  default List<ImageReference> withUnreadText(SearchQuery query) throws IOException {
    return List.of();
  }

  /** Visits the packages that a query means, in each version that has one for every condition. */
  default void searchPackages(PackageQuery query, PackageVisitor visitor) throws IOException {
    throw new UnsupportedOperationException("this library does not support package search");
  }

  /**
   * Reads words of text files for {@link SearchQuery#text}, a part of them: so whoever calls this
   * until nothing is left can stop in between.
   *
   * @param maxBytes after which no other file is begun
   */
  default TextIndexed indexText(long maxBytes, Progress progress) throws IOException {
    throw new UnsupportedOperationException("this library does not support text indexing");
  }

  /**
   * Has a scanner look at the files of some versions, and visits those in which it finds something.
   * A content that several files have is scanned once.
   *
   * @param temporary a directory of this machine, for up to 256 MiB of files at a time or one that
   *     is larger
   */
  default ScanResult scan(
      List<ImageReference> versions,
      ContentScanner scanner,
      Path temporary,
      ScanVisitor visitor,
      Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support scanning");
  }

  /**
   * Keeps what a scan has found in default versions, for the start page of a server. Outcomes of
   * images that the user may not add versions to are left out.
   *
   * @param command of the scanner; empty where advisories were compared
   */
  default void reportScan(String command, List<ScanOutcome> outcomes) throws IOException {}

  /** The tree that holds the version: from its oldest ancestor down. */
  ProvenanceNode provenance(ImageReference image) throws IOException;

  /** The versions that one was made from, the nearest first. */
  default List<Ancestor> ancestors(ImageReference image) throws IOException {
    throw new UnsupportedOperationException("this library does not support listing ancestors");
  }

  /** The versions of other images that were made from some version of an image, directly. */
  default List<VersionSummary> derived(String name) throws IOException {
    throw new UnsupportedOperationException("this library does not support tracking parent images");
  }

  /** Images whose base has a newer default version, by name. */
  default List<OutdatedImage> outdated() throws IOException {
    throw new UnsupportedOperationException("this library does not support tracking parent images");
  }

  void setDefault(String name, int version) throws IOException;

  /** Has a bare name mean the newest version again, whichever that is. */
  default void unsetDefault(String name) throws IOException {
    throw new UnsupportedOperationException("this library does not support default versions");
  }

  void rename(String oldName, String newName) throws IOException;

  /** Removes one version. */
  RemoveResult remove(ImageReference version, boolean dryRun) throws IOException;

  /** Removes all versions but the newest {@code keep} (and never the default version). */
  RemoveResult removeAllButLast(String name, int keep, boolean dryRun) throws IOException;

  /**
   * Removes all versions of an image but those that are to stay. A default version that was set
   * goes only with all others ({@link Retention#NOTHING}).
   */
  default RemoveResult removeAllBut(String name, Retention stay, boolean dryRun)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support retention policies");
  }

  /** What gc would free if some versions of an image were removed; nothing is changed. */
  default GcResult gcWithout(String name, List<Integer> versions, Progress progress)
      throws IOException {
    throw new UnsupportedOperationException("this library cannot estimate reclaimable space");
  }

  /** A locked image takes no new versions, and none can be removed. */
  void setLocked(String name, boolean locked) throws IOException;

  /**
   * Locks an image.
   *
   * @param reason for people, or null
   * @param holderMayCommit whether the user of this library may go on to add versions
   */
  default void lock(String name, @Nullable String reason, boolean holderMayCommit)
      throws IOException {
    throw new UnsupportedOperationException("this library does not support lock holders");
  }

  /** Gives rights to an image, or takes them away. The owner and administrators have all. */
  default void changeAccess(String name, List<AccessGrant> grants) throws IOException {
    throw new UnsupportedOperationException("this library does not support permissions");
  }

  default void setOwner(String name, String owner) throws IOException {
    throw new UnsupportedOperationException("this library does not support permissions");
  }

  /**
   * Says what an image is.
   *
   * @param description null for none
   */
  default void describe(String name, @Nullable String description) throws IOException {
    throw new UnsupportedOperationException("this library does not support descriptions");
  }

  /** Gives an image labels, changes them, or takes them away. */
  default void label(String name, List<ImageLabel> labels) throws IOException {
    throw new UnsupportedOperationException("this library does not support labels");
  }

  /**
   * Who changed what, the oldest first.
   *
   * @param name of the only image that is asked about, or null for all; all of its versions may be
   *     removed
   * @param since the first moment that is asked about, or null
   */
  default List<LogEntry> log(@Nullable String name, @Nullable Instant since) throws IOException {
    throw new UnsupportedOperationException("this library does not keep a change log");
  }

  /**
   * Looks again at a stored version with today's readers; returns what is understood now. The disk
   * stays the same.
   */
  CheckInResult reindex(ImageReference image, Progress progress) throws IOException;

  LibraryStats stats() throws IOException;

  GcResult gc(boolean dryRun, Progress progress) throws IOException;

  /**
   * Brings together in the store what some versions need, and frees what nobody needs.
   *
   * @param versions empty for the newest version of each image
   * @param dryRun only say what that would bring
   */
  OptimizeResult optimize(List<ImageReference> versions, boolean dryRun, Progress progress)
      throws IOException;

  /** Checks the store, and remembers what is damaged. */
  VerifyResult verify(VerifyRequest request, Progress progress) throws IOException;

  /**
   * Runs gc if the store is set to do that by itself and enough is dead. For after a removal.
   *
   * @return what was done; null if gc was not due, or the user is no administrator
   */
  @Nullable GcResult gcIfDue(Progress progress) throws IOException;

  /** What may be changed as long as the store lives. */
  StoreSettings settings() throws IOException;

  /**
   * Changes settings; returns them as they are then.
   *
   * @throws IllegalArgumentException if the change makes impossible settings; nothing is changed
   */
  StoreSettings changeSettings(UnaryOperator<StoreSettings> change) throws IOException;

  /**
   * What is damaged of the files other than packs that reading has met so far, and done without:
   * messages for people.
   */
  List<String> damages();

  /**
   * Checks the store.
   *
   * @param quick only structures and tables of contents
   * @param samplePercent how much of the packs to read, 0 exclusive to 100
   */
  default VerifyResult verify(boolean quick, double samplePercent, Progress progress)
      throws IOException {
    return verify(new VerifyRequest(quick ? 0 : samplePercent, false), progress);
  }

  /**
   * Verifies all of the store and repairs what can be.
   *
   * @param from other stores, and image files, that may have what is lost
   * @param fromKeys asked for the key of each of these stores that is encrypted
   */
  RepairResult repair(List<Path> from, KeySource fromKeys, Progress progress) throws IOException;

  /** Heals damaged packs from their measurements alone. Needs no key of an encrypted store. */
  default HealResult heal(Progress progress) throws IOException {
    throw new UnsupportedOperationException("this library does not support repair from parity");
  }

  void rebuildIndex(Progress progress) throws IOException;

  void rebuildCatalog() throws IOException;

  /** The keys that open the store. All that follow are of encrypted stores only. */
  List<KeyInfo> keys() throws IOException;

  /** Lets another secret open the store; returns the id of its slot. */
  int addKey(Secret secret) throws IOException;

  /** Takes a key away, never the last one. Data is not rewritten. */
  void removeKey(int id) throws IOException;

  /** Makes a new data key for what is stored from now on; returns its number, from 1. */
  int rotateKey() throws IOException;

  /** Rewrites what is under older data keys. */
  ReencryptResult reencrypt(Progress progress) throws IOException;

  @Override
  void close() throws IOException;
}
