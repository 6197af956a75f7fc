package io.intarsia.directory.recovery;

import io.intarsia.catalog.Version;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.OverlayBase;
import io.intarsia.directory.files.OverlaySize;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.names.UnusedData.UnusedVersion;
import io.intarsia.directory.storing.StoredVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the database with the host files and the store, before any file is opened. Unless they
 * agree, nothing is deleted: all data without a name gets one in {@link LostAndFound}.
 */
public final class Reconciliation {
  /** A lost database may have used numbers that left no trace. */
  private static final long ID_GAP = 1 << 20;

  private final OpenFiles files;
  private final StoredVersions versions;
  private final FileCheck check;
  private final OverlayRecovery overlays;
  private final NodeQueries nodes;
  private final UnusedData unused;

  /**
   * @param restored the number of unreadable files that are readable again
   * @param older those of them that may have lost their latest writes
   * @param unreadable the files whose data is still missing
   * @param lostAndFound says what was added there; null for nothing
   */
  public record Result(
      int restored, List<Node> older, List<Node> unreadable, @Nullable String lostAndFound) {}

  public Reconciliation(OpenFiles files, StoredVersions versions) {
    this.files = files;
    this.versions = versions;
    this.check = new FileCheck(files.names(), files.host(), versions);
    this.overlays = new OverlayRecovery(files, check);
    this.nodes = new NodeQueries(files.names());
    this.unused = new UnusedData(files.names());
  }

  /** Recovers from a crash. A file whose data is missing stays unreadable. */
  public Result run() throws IOException {
    boolean agrees = begin(0);
    return finish(agrees, 0, List.of());
  }

  /**
   * Also gives unreadable files an earlier state, which only a user may ask for.
   *
   * @param isReplaced whether the database is new, or comes from the checkpoint
   */
  public Result runWithRollback(@Nullable DirectoryCheckpoint checkpoint, boolean isReplaced)
      throws IOException {
    boolean agrees = begin(isReplaced ? ID_GAP : 0);
    Rollback rollback = new Rollback(files, check, checkpoint);
    List<Node> unreadable = new ArrayList<>(check.unreadable());
    if (isReplaced) {
      unreadable.addAll(rollback.outdated());
    }
    List<Node> older = rollback.run(unreadable);
    return finish(agrees && unreadable.isEmpty() && !isReplaced, unreadable.size(), older);
  }

  /** Returns whether the database already had the newest versions and overlays of its files. */
  private boolean begin(long gap) throws IOException {
    long highest = files.host().numbers().stream().reduce(files.names().newId(), Math::max);
    for (Version version : versions.all()) {
      highest = Math.max(highest, StoredVersions.node(version));
    }
    files.names().skipIdsTo(highest + gap);
    for (Node node : nodes.unlinked()) {
      files.contents().forget(node);
    }
    return new VersionRecovery(files, versions).run() + overlays.run() == 0;
  }

  private Result finish(boolean agrees, int attempted, List<Node> older) throws IOException {
    Set<Long> unnamedFiles = files.host().numbers();
    nodes.written(batch -> {
      for (Node node : batch) {
        if (unnamedFiles.remove(node.bytes().written())) {
          resume(node);
        }
      }
    });
    files.contents().all().forEach(content -> unnamedFiles.remove(content.written()));
    List<Node> unreadable = check.unreadable();
    LostAndFound found = new LostAndFound(files);
    if (agrees && unreadable.isEmpty() && areLeftovers(unnamedFiles)) {
      for (long number : unnamedFiles) {
        unused.addFile(number);
      }
    } else {
      unused.clear();
      rescue(unnamedFiles, found);
    }
    files.names().sync();
    return new Result(Math.max(0, attempted - unreadable.size()), older, unreadable, found.note());
  }

  /** Recovers a size that the database lacks, and picks up the pending writes of an overlay. */
  private void resume(Node node) throws IOException {
    long number = node.bytes().written();
    boolean hasOverlay = node.bytes().content() != 0;
    long size =
        hasOverlay
            ? Math.max(node.size(), OverlaySize.read(files.host().path(number)))
            : files.host().size(number);
    if (size != node.size()) {
      files
          .contents()
          .resized(node.id(), size, hasOverlay ? Names.now() : files.host().modified(number));
    }
    if (hasOverlay) {
      files.updateBase(node.id());
      long ageNanos = Math.max(0, Names.now() - files.host().modified(number));
      files.pending().resume(node.id(), ageNanos, files.host().writtenBytes(number));
    }
  }

  /** Whether the database knows that it has no use for all data without a name. */
  private boolean areLeftovers(Set<Long> unnamedFiles) throws IOException {
    Set<Long> listed = Set.copyOf(unused.files());
    for (long number : unnamedFiles) {
      if (!listed.contains(number) && hasData(number)) {
        return false;
      }
    }
    Set<Integer> listedVersions = new HashSet<>();
    for (UnusedVersion each : unused.versions()) {
      if (each.manifest().isEmpty() || versions.find(each.version(), each.manifest()) != null) {
        listedVersions.add(each.version());
      }
    }
    return unnamedVersions().stream()
        .map(StoredVersions::number)
        .allMatch(listedVersions::contains);
  }

  private boolean hasData(long number) throws IOException {
    return files.host().writtenBytes(number) > 0;
  }

  private List<Version> unnamedVersions() throws IOException {
    Set<Integer> named = new HashSet<>();
    for (StoredContent content : files.contents().all()) {
      if (content.version() != 0 && check.has(content)) {
        named.add(content.version());
      }
    }
    return versions.all().stream()
        .filter(version -> !named.contains(StoredVersions.number(version)))
        .toList();
  }

  /** Overlays come first, since the other files and versions may be their bases. */
  private void rescue(Set<Long> unnamedFiles, LostAndFound found) throws IOException {
    HostFiles host = files.host();
    for (long number : List.copyOf(unnamedFiles)) {
      OverlayBase base = overlays.usableBase(number);
      if (base != null) {
        long node = found.create("file-" + number, Instant.EPOCH.plusNanos(host.modified(number)));
        overlays.attach(node, number, base);
        resume(files.names().node(node));
        unnamedFiles.remove(number);
        unnamedFiles.remove(base.content().written());
      }
    }
    for (long number : unnamedFiles) {
      if (Files.isDirectory(host.path(number))) {
        found.addBlocks(number);
      } else if (host.size(number) > 0) {
        found.addHostFile(number, "file-" + number);
      }
    }
    for (Version version : unnamedVersions()) {
      found.addVersion(version);
    }
  }
}
