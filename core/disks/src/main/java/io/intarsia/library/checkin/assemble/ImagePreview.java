package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.BlockMapWriter;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.DiskManifest.PartitionEntry;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.view.StoredImage;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Presents disks as a stored version, so that their configuration can be examined before a
 * check-in. Only what is looked at is read. The disks must stay open and unchanged meanwhile.
 */
public final class ImagePreview {
  private static final int CHUNK_BYTES = 64 << 10;

  private final DeferredParts parts = new DeferredParts();
  private final StoredImage image;

  public ImagePreview(List<ByteSource> disks) throws IOException {
    Planner planner = new Planner(disks, PlanOptions.exact());
    List<RegionPlan> regions = planner.survey();
    List<Fingerprint> manifests = new ArrayList<>();
    for (int i = 0; i < disks.size(); i++) {
      PartitionTable table = planner.tables().get(i);
      ByteSource disk = disks.get(i);
      manifests.add(
          new DiskManifest(
                  disk.size(),
                  table.scheme(),
                  table.problems(),
                  partitions(regions, i),
                  nodes(disk),
                  0)
              .put(parts::put));
    }
    List<PlaceEntry.Volume> volumes = new ArrayList<>();
    for (RegionPlan each : regions) {
      if (each.region() instanceof DiskRegion.OfVolume) {
        volumes.add(new PlaceEntries(planner.disks()).volume(each, tree(each)));
      }
    }
    this.image =
        StoredImage.of(
            parts::readObject, new ImageManifest(manifests, volumes, List.of(), null, null));
  }

  public StoredImage image() {
    return image;
  }

  public ChunkReader reader() {
    return parts;
  }

  private List<PartitionEntry> partitions(List<RegionPlan> regions, int disk) throws IOException {
    List<PartitionEntry> entries = new ArrayList<>();
    for (RegionPlan each : regions) {
      if (each.region() instanceof DiskRegion.OfPartition at && at.disk() == disk) {
        entries.add(
            new PartitionEntry(at.partition(), each.signature(), each.problem(), tree(each)));
      }
    }
    return entries;
  }

  private @Nullable Fingerprint tree(RegionPlan region) throws IOException {
    RegionPlan.FilePlan files = region.files();
    return files == null
        ? null
        : new DeferredTree(parts, files.fileSystem()).manifest(files.readerVersion());
  }

  private List<@Nullable Fingerprint> nodes(ByteSource disk) throws IOException {
    List<@Nullable Fingerprint> nodes = new ArrayList<>();
    for (ByteSource range : split(disk, BlockMap.NODE_BYTES)) {
      nodes.add(parts.object(() -> node(range)));
    }
    return nodes;
  }

  private Fingerprint node(ByteSource bytes) throws IOException {
    BlockMapWriter map = new BlockMapWriter(parts::put, bytes.size());
    for (ByteSource range : split(bytes, BlockMap.SEGMENT_BYTES)) {
      map.segment(parts.object(() -> segment(range)));
    }
    return Objects.requireNonNull(map.finish().getFirst());
  }

  private Fingerprint segment(ByteSource bytes) throws IOException {
    BlockMapWriter map = new BlockMapWriter(parts::put, bytes.size());
    for (ByteSource range : split(bytes, CHUNK_BYTES)) {
      map.chunk(parts.chunk(() -> range.read(0, (int) range.size())), 0, range.size());
    }
    return Objects.requireNonNull(
        new BlockMap(parts::readObject, bytes.size(), map.finish()).segments(0)[0]);
  }

  private static List<ByteSource> split(ByteSource bytes, long stepBytes) throws IOException {
    List<ByteSource> ranges = new ArrayList<>();
    for (long at = 0; at < bytes.size(); at += stepBytes) {
      ranges.add(bytes.slice(bytes.description(), at, Math.min(stepBytes, bytes.size() - at)));
    }
    return ranges;
  }
}
