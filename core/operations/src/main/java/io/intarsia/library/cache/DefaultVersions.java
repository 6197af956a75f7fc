package io.intarsia.library.cache;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.catalog.Version;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Walks the block maps of the default versions that a user may read. A walk caches recent segments
 * and contents, so that shared ones are read only once. Not thread-safe.
 */
final class DefaultVersions {
  private static final long CACHE_BYTES = 24 << 20;

  /** The approximate heap size of a cached value, and of each name in it. */
  private static final int VALUE_BYTES = 256;

  private static final int NAME_BYTES = 64;

  private final List<VersionFinder.Found> versions;
  private final ChunkReader reader;
  private final Progress progress;
  private final Set<Integer> damaged = new HashSet<>();
  private final RecentlyUsed<Fingerprint, StoredObject> objects =
      new RecentlyUsed<>(CACHE_BYTES, DefaultVersions::heapBytes);

  DefaultVersions(Workspace workspace, Progress progress) throws IOException {
    this.versions = VersionFinder.cachedReadable(workspace, true);
    this.reader = workspace.store().reader();
    this.progress = progress;
  }

  private static long heapBytes(StoredObject object) {
    long names = (long) object.chunkRefs().size() + object.objectRefs().size();
    return VALUE_BYTES + object.body().length + names * NAME_BYTES;
  }

  List<Version> versions() {
    return versions.stream().map(VersionFinder.Found::version).toList();
  }

  /** The id of a version, by its number in {@link #versions}. */
  Fingerprint id(int version) {
    return versions.get(version).manifest();
  }

  Place locate(Fingerprint chunk) throws IOException {
    return reader.require(chunk);
  }

  record Piece(Fingerprint chunk, int length) {}

  @FunctionalInterface
  interface Summary<T> {
    List<T> of(List<Piece> pieces) throws IOException;
  }

  @FunctionalInterface
  interface Visitor<T> {
    void visit(int version, List<T> summary) throws IOException;
  }

  /** Walks all disks, each version up to its first damage; {@code what} labels the progress. */
  <T> void walk(String what, Summary<T> summary, Visitor<T> visitor) throws IOException {
    RecentlyUsed<Fingerprint, List<T>> known =
        new RecentlyUsed<>(CACHE_BYTES, each -> VALUE_BYTES + (long) each.size() * NAME_BYTES);
    progress.begin(what, versions().stream().mapToLong(each -> each.sizes().dataBytes()).sum());
    for (int version = 0; version < versions.size(); version++) {
      try {
        for (Fingerprint disk : ImageManifest.get(this::object, id(version)).disks()) {
          BlockMap map = DiskManifest.get(this::object, disk).blockMap(this::object);
          walk(version, map, known, summary, visitor);
        }
      } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
        damaged.add(version);
      }
      progress.advance(versions.get(version).version().sizes().dataBytes());
    }
    progress.end();
  }

  private <T> void walk(
      int version,
      BlockMap map,
      RecentlyUsed<Fingerprint, List<T>> known,
      Summary<T> summary,
      Visitor<T> visitor)
      throws IOException {
    long step = BlockMap.NODE_BYTES;
    for (long from = map.nextStored(0); from < map.diskSize(); from = map.nextStored(from + step)) {
      @Nullable Fingerprint[] segments = map.segments((int) (from / step));
      for (int i = 0; i < segments.length; i++) {
        Fingerprint segment = segments[i];
        long start = from + i * BlockMap.SEGMENT_BYTES;
        if (segment != null) {
          visitor.visit(version, known.get(segment, () -> summary.of(pieces(map, start))));
        }
      }
    }
  }

  private static List<Piece> pieces(BlockMap map, long segment) throws IOException {
    List<Piece> pieces = new ArrayList<>();
    map.visitChunks(
        segment, segment + 1, (_, chunk, _, length) -> pieces.add(new Piece(chunk, length)));
    return pieces;
  }

  private StoredObject object(Fingerprint name) throws IOException {
    return objects.get(name, () -> reader.readObject(name));
  }

  @FunctionalInterface
  interface Held {
    boolean has(Fingerprint chunk) throws IOException;
  }

  /** How much of each version a cache has. Damaged versions are left out, with a note. */
  List<NearShare> shares(Held held) throws IOException {
    long[] data = new long[versions.size()];
    long[] near = new long[versions.size()];
    walk(
        "measuring local data",
        pieces -> {
          long all = 0;
          long cached = 0;
          for (Piece piece : pieces) {
            all += piece.length;
            cached += held.has(piece.chunk) ? piece.length : 0;
          }
          return List.of(all, cached);
        },
        (version, sums) -> {
          data[version] += sums.getFirst();
          near[version] += sums.getLast();
        });
    List<NearShare> shares = new ArrayList<>();
    for (int version = 0; version < versions.size(); version++) {
      String name = versions.get(version).name();
      if (damaged.contains(version)) {
        progress.note(name + " is damaged and was skipped; run 'intarsia verify' for details");
      } else {
        shares.add(new NearShare(name, data[version], near[version]));
      }
    }
    return shares;
  }
}
