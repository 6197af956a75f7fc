package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.base.PatchedBlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.view.ImageView;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores a disk as changed blocks on top of a stored disk. It reads nothing else, not even file
 * system metadata, so the result lists no files.
 *
 * @param problem says in each partition why it has no files
 */
public record PatchedImage(Workspace workspace, Inserter inserter, String problem) {
  private static final DiskManifest EMPTY =
      new DiskManifest(0, "none", List.of(), List.of(), List.of(), 0);

  /**
   * Returns the image manifest. Without a base, all of the disk's data is read.
   *
   * @param similar see {@link PatchedBlockMap#sharing}
   */
  public Fingerprint put(
      @Nullable DiskManifest base,
      ByteSource disk,
      ChangedRanges changes,
      @Nullable ImageView similar)
      throws IOException {
    DiskManifest old = base == null ? EMPTY : base;
    List<@Nullable Fingerprint> nodes =
        new PatchedBlockMap(disk, inserter, workspace.store().header().chunkSize())
            .sharing(similar)
            .write(old, workspace.objects(), changes::nextChanged, changes::nextSame);
    List<DiskManifest.PartitionEntry> partitions =
        old.partitions().stream()
            .filter(each -> each.partition().offset() + each.partition().length() <= disk.size())
            .map(each ->
                new DiskManifest.PartitionEntry(each.partition(), each.signature(), problem, null))
            .toList();
    Fingerprint id =
        new DiskManifest(
                disk.size(), old.scheme(), old.problems(), partitions, nodes, old.sectorBytes())
            .put(inserter::putObject);
    return new ImageManifest(List.of(id), List.of(), List.of(), null, null)
        .put(inserter::putObject);
  }
}
