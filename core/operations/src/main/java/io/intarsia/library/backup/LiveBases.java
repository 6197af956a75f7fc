package io.intarsia.library.backup;

import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.MapDifference;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the version on which the backup of a live image can build. An automatic commit is no such
 * version: it lists no files, so the backup would have to read them all.
 */
public record LiveBases(StoredBackups backups) {
  /**
   * A disk of a version.
   *
   * @param differing where the live image's base may differ from it, and all beyond either's end
   */
  public record Found(String id, int disk, RangeList differing) {}

  /**
   * A disk of the previous backup.
   *
   * @param segments the results of {@link #segments} for all its disks
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Previous(String id, int disk, byte[] segments) {}

  /** Null if the live image was created empty, and has neither a version nor a backup. */
  public @Nullable Found find(LiveRecord.Base base, @Nullable Previous previous)
      throws IOException {
    return backups
        .workspaces()
        .call(workspace -> Optional.ofNullable(find(workspace, base, previous)))
        .orElse(null);
  }

  private static @Nullable Found find(
      Workspace workspace, LiveRecord.Base base, @Nullable Previous previous) throws IOException {
    BlockMap now = map(workspace, base.id(), base.disk());
    if (base.changes() == null) {
      return found(base.id(), base.disk(), new RangeList(), now.diskSize());
    }
    if (previous == null) {
      return origin(workspace, Fingerprint.parse(base.id()), now);
    }
    BlockMap then = map(workspace, previous.id, previous.disk);
    RangeList differing = LiveSegments.differences(previous.disk, now, then, previous.segments);
    return found(previous.id, previous.disk, differing, Math.min(now.diskSize(), then.diskSize()));
  }

  /** The version that preceded the automatic commits. */
  private static @Nullable Found origin(Workspace workspace, Fingerprint base, BlockMap now)
      throws IOException {
    Catalog catalog = workspace.catalog();
    AutomaticVersion automatic = AutomaticVersion.of(catalog, base);
    if (automatic == null) {
      throw VersionFinder.missing(base);
    }
    AutomaticVersion.Origin origin = automatic.origin();
    if (origin == null) {
      return null;
    }
    Version version = catalog.version(origin.version());
    if (version == null || !version.present()) {
      throw new LibraryException("the version that the live image started from was removed");
    }
    String id = Fingerprint.read(version.manifest(), 0).toHex();
    BlockMap then = map(workspace, id, origin.disk());
    RangeList differing = new MapDifference(now, then).ranges(0, now.diskSize());
    return found(id, origin.disk(), differing, Math.min(now.diskSize(), then.diskSize()));
  }

  private static Found found(String id, int disk, RangeList differing, long commonBytes)
      throws IOException {
    RangeCollector all = new RangeCollector();
    all.add(differing);
    all.add(commonBytes, Long.MAX_VALUE);
    return new Found(id, disk, all.list());
  }

  /**
   * What a backup records about one of its disks for the next one.
   *
   * @param differing where that disk may differ from the base
   */
  public byte[] segments(int disk, LiveRecord.Base base, RangeList differing, int maxBytes)
      throws IOException {
    return backups
        .workspaces()
        .call(workspace ->
            LiveSegments.write(disk, map(workspace, base.id(), base.disk()), differing, maxBytes));
  }

  private static BlockMap map(Workspace workspace, String id, int disk) throws IOException {
    Fingerprint manifest = Fingerprint.parse(id);
    VersionFinder.requireReadable(workspace, manifest);
    return StoredImage.of(workspace.objects(), manifest)
        .disk("the version " + id, disk)
        .manifest()
        .blockMap(workspace.objects());
  }
}
