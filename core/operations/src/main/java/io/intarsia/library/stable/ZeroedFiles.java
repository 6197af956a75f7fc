package io.intarsia.library.stable;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.checkin.plan.FreeData;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records each version's {@link ZeroedRanges} before they are first used. A later release may prove
 * more blocks free, so the files are never replaced. Thread-safe.
 */
public final class ZeroedFiles {
  private static final String FOLDER = "zeroed/";
  private static final int CACHED_RANGES = 1 << 20;

  /** The memory of a cached file without ranges, counted in ranges. */
  private static final int EMPTY_WEIGHT = 100;

  private final Workspaces workspaces;
  private final DiskSession session;
  private final ServiceFiles files;
  private final RecentlyUsed<String, ZeroedRanges> cache =
      new RecentlyUsed<>(CACHED_RANGES, each -> EMPTY_WEIGHT + each.data().count());
  private final Map<String, Object> searches = new ConcurrentHashMap<>();

  ZeroedFiles(Workspaces workspaces, DiskSession session) {
    this.workspaces = workspaces;
    this.session = session;
    this.files = new ServiceFiles(workspaces);
  }

  /** Unlike its ID, this survives a reindex. A restored store can assign a number again. */
  private static String name(Version version) {
    return FOLDER
        + (version.id().imageId() + "-" + version.id().number())
        + ("-" + version.created().toEpochMilli());
  }

  /** Null until they have been recorded. */
  @Nullable ZeroedRanges known(Version version) throws IOException {
    String name = name(version);
    ZeroedRanges ranges = cache.known(name);
    String text = ranges == null ? files.read(name) : null;
    if (text != null) {
      ranges = ZeroedRanges.decode(name, text);
      cache.put(name, ranges);
    }
    return ranges;
  }

  /** Concurrent callers share the first search. Of several processes, the first to write wins. */
  ZeroedRanges get(Version version) throws IOException {
    String name = name(version);
    synchronized (searches.computeIfAbsent(name, _ -> new Object())) {
      try {
        ZeroedRanges known = known(version);
        return known != null ? known : ZeroedRanges.decode(name, record(name, version));
      } finally {
        searches.remove(name);
      }
    }
  }

  private String record(String name, Version version) throws IOException {
    if (!workspaces.call(Workspace::isWritable)) {
      throw new LibraryException(
          "cannot record the version's free blocks in a read-only store; download it once from a writable store, or use 'intarsia checkout'");
    }
    String text = ZeroedRanges.encode(examine(version, FreeData::find));
    if (text.length() > ServiceFiles.MAX_BYTES) {
      throw new LibraryException(
          "the version's free space is too fragmented to record; check it in with '--free-space drop'");
    }
    return addIfMissing(files, name, text);
  }

  /** Returns the text that the file has afterwards. */
  private static String addIfMissing(ServiceFiles files, String name, String text)
      throws IOException {
    String[] kept = {text};
    files.change(
        name,
        before -> {
          kept[0] = before == null ? text : before;
          return kept[0];
        });
    return kept[0];
  }

  <T> T examine(Version version, IoFunction<List<ByteSource>, T> search) throws IOException {
    Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
    int count = workspaces.call(each -> ImageManifest.get(each.objects(), manifest)).disks().size();
    List<ByteSource> disks = new ArrayList<>();
    try {
      while (disks.size() < count) {
        disks.add(
            workspaces.call(each -> OpenDisk.open(each, session, manifest.toHex(), disks.size())));
      }
      return search.apply(disks);
    } finally {
      StableFiles.closeAll(disks);
    }
  }

  /**
   * Copies the files to a store that has received the versions. Images are matched by name, and
   * versions by their time.
   *
   * @return the times of the versions for which the destination has recorded other ranges
   */
  public static Set<Instant> copy(Workspaces from, Workspaces to) throws IOException {
    ServiceFiles source = new ServiceFiles(from);
    ServiceFiles target = new ServiceFiles(to);
    Set<String> recorded = new HashSet<>(source.list(FOLDER));
    Set<Instant> differing = new HashSet<>();
    for (Image image : from.call(each -> each.read(Catalog::images))) {
      Map<Instant, Version> received = new HashMap<>();
      versions(to, image.name()).forEach(each -> received.put(each.created(), each));
      for (Version version : versions(from, image.name())) {
        Version copy = received.get(version.created());
        String text = recorded.contains(name(version)) ? source.read(name(version)) : null;
        if (copy != null && text != null) {
          String own = target.read(name(copy));
          if (!text.equals(own != null ? own : addIfMissing(target, name(copy), text))) {
            differing.add(version.created());
          }
        }
      }
    }
    return differing;
  }

  private static List<Version> versions(Workspaces store, String name) throws IOException {
    return store.call(workspace ->
        workspace.read(catalog -> {
          Image image = catalog.image(name);
          return image == null ? List.<Version>of() : catalog.versions(image.id(), false);
        }));
  }
}
