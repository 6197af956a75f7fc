package io.intarsia.library.checkin.kept;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.RangeGathering;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemChanges;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.partition.Partition;
import io.intarsia.library.checkin.plan.Keeping;
import io.intarsia.library.checkin.plan.KeptFiles;
import io.intarsia.library.checkin.plan.Place;
import io.intarsia.library.checkin.plan.PlacePlan;
import io.intarsia.library.checkin.plan.Renewed;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the file systems of an incrementally checked-in disk with those of its base. This is
 * only an optimization: in any unusual case, the files are listed again.
 */
public final class KeptDisk implements Keeping {
  private final ObjectSource objects;
  private final DiskManifest manifest;
  private final ByteSource stored;
  private final RangeList changed;
  private final RangeGathering renewed = new RangeGathering();

  /** The previous ranges of changed files. */
  private final RangeGathering old = new RangeGathering();

  /** All places of the manifest must be partitions. The comparison closes {@code stored}. */
  public KeptDisk(
      ObjectSource objects, DiskManifest manifest, ByteSource stored, RangeList changed) {
    this.objects = objects;
    this.manifest = manifest;
    this.stored = stored;
    this.changed = changed;
  }

  /** May be called only once, because it closes the stored disk. */
  @Override
  public @Nullable Kept of(List<PlacePlan> places) throws IOException {
    try (stored) {
      return compare(places);
    }
  }

  private @Nullable Kept compare(List<PlacePlan> places) throws IOException {
    List<DiskManifest.PartitionEntry> entries = manifest.partitions();
    if (entries.size() != places.size() || overlap(entries)) {
      return null;
    }
    List<@Nullable KeptFiles> files = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      DiskManifest.PartitionEntry entry = entries.get(i);
      if (!(places.get(i).place() instanceof Place.OfPartition at)
          || !at.partition().equals(entry.partition())) {
        return null;
      }
      files.add(kept(places.get(i), entry));
    }
    RangeList left = old.list();
    renewed.add(changed);
    renewed.add(left);
    return new Kept(files, new Renewed(renewed.list().widened(BlockMap.SEGMENT_BYTES), left));
  }

  private static boolean overlap(List<DiskManifest.PartitionEntry> entries) {
    RangeGathering ranges = new RangeGathering();
    long sum = 0;
    for (DiskManifest.PartitionEntry entry : entries) {
      Partition partition = entry.partition();
      ranges.add(partition.offset(), partition.offset() + partition.length());
      sum += partition.length();
    }
    return ranges.list().bytes() != sum;
  }

  private @Nullable KeptFiles kept(PlacePlan place, DiskManifest.PartitionEntry entry)
      throws IOException {
    if (place.files() == null && entry.fileSystem() == null) {
      return null;
    }
    Partition partition = entry.partition();
    long end = partition.offset() + partition.length();
    try {
      KeptFiles kept = compare(place, entry);
      if (kept != null) {
        return kept;
      }
    } catch (MalformedException | UnsupportedException | OutOfRangeException | StoreException e) {
      // List the whole file system, which will report the problem.
    }
    renewed.add(partition.offset(), end);
    return null;
  }

  private @Nullable KeptFiles compare(PlacePlan place, DiskManifest.PartitionEntry entry)
      throws IOException {
    PlacePlan.FilePlan files = place.files();
    if (files == null || entry.fileSystem() == null || entry.problem() != null) {
      return null;
    }
    FileSystemManifest known = FileSystemManifest.get(objects, entry.fileSystem());
    if (!known.reader().equals(files.readerVersion())) {
      return null;
    }
    Partition partition = entry.partition();
    long start = partition.offset();
    RangeList inside = changed.slice(start, start + partition.length());
    if (inside.count() == 0) {
      return KeptFiles.all(entry.fileSystem(), contents(known));
    }
    ByteSource source = stored.slice(place.place().name(), start, partition.length());
    Optional<FileSystemReader> reader = FileSystems.recognise(source);
    if (reader.isEmpty() || !reader.get().version().equals(known.reader())) {
      return null;
    }
    FileSystem before = reader.get().open(source);
    if (!before.notes().equals(known.notes())) {
      return null; // something was wrong with a part of it
    }
    FileSystem now = files.fileSystem();
    FileSystemChanges changes = now.changesSince(before, inside);
    KeptFiles kept =
        changes == null ? null : new KeptTree(objects, known, now, before, changes).find();
    if (changes == null || kept == null) {
      return null;
    }
    changes.changed(inode -> {
      addExtents(now, inode, start, renewed);
      addExtents(before, inode, start, old);
    });
    return kept;
  }

  /** Regular files, each counted once. */
  private long contents(FileSystemManifest files) throws IOException {
    long[] contents = {files.files()};
    HardLinks.read(objects, files.hardLinks(), paths -> contents[0] -= paths.size() - 1L);
    return contents[0];
  }

  /** Adds the places of a regular file's bytes on the disk. */
  private static void addExtents(FileSystem fs, long number, long start, RangeGathering places)
      throws IOException {
    try {
      Inode inode = fs.inode(number);
      if (inode.type() == FileType.FILE) {
        fs.extents(
            inode,
            extent -> {
              if (extent.kind() == Extent.Kind.PLAIN) {
                long at = start + extent.diskOffset();
                places.add(at, at + extent.length());
              }
            });
      }
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      // It has no bytes, or none that were found before.
    }
  }
}
