package io.intarsia.backup.restore;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Estimates the space that writes to an image will allocate. */
final class ImageGrowth {
  private static final int RAW_CLUSTER_BYTES = 4096;

  /** Allows for the metadata of the image and of the file system. */
  private static final int BYTES_PER_METADATA_BYTE = 256;

  private final Path path;
  private final long clusterBytes;
  private final RangeList allocated;
  private final long spareBytes;
  private long newBytes;
  private long lastCluster = -1;

  /**
   * @param allocated the ranges that can be overwritten in place
   * @param spareBytes space that the image occupies but does not use, as after preallocation
   */
  private ImageGrowth(Path path, long clusterBytes, RangeList allocated, long spareBytes) {
    this.path = path;
    this.clusterBytes = clusterBytes;
    this.allocated = allocated;
    this.spareBytes = spareBytes;
  }

  /** {@code sizeBytes} is the size that the image will have. */
  static ImageGrowth of(ServedImage served, long sizeBytes) throws IOException {
    Path path = served.image().path();
    JsonNode info = served.image().info();
    long cluster = number(info, "cluster-size", RAW_CLUSTER_BYTES);
    // A device reports no size of its own, except as a raw image.
    long occupied =
        Files.isRegularFile(path)
            ? number(info, "actual-size", 0)
            : number(new HostImage(path, "raw").info(), "virtual-size", 0);
    ServedImage.Work<RangeList> map = disk -> data(disk, sizeBytes);
    RangeList data =
        info.path("backing-filename").asString("").isEmpty()
            ? served.read(map)
            : served.readTopLayer(map);
    if (info.path("snapshots").isEmpty()) {
      return new ImageGrowth(path, cluster, data, Math.max(0, occupied - data.bytes()));
    }
    // Any cluster may belong to an internal snapshot, and is then copied when it is written.
    long spare = Files.isRegularFile(path) ? 0 : Math.max(0, occupied - data.bytes());
    return new ImageGrowth(path, cluster, new RangeList(), spare);
  }

  private static long number(JsonNode info, String name, long otherwise) {
    return info.path(name).asLong(otherwise);
  }

  private static RangeList data(RemoteDisk disk, long sizeBytes) {
    RangeList data = new RangeList();
    long end = Math.min(sizeBytes, disk.size());
    for (long pos = disk.nextData(0); pos < end; pos = disk.nextData(disk.nextHole(pos))) {
      data.add(pos, Math.min(end, disk.nextHole(pos)));
    }
    return data;
  }

  /** Counts a block of data that will be written. Offsets must ascend. */
  void addWrite(long offset) {
    long cluster = offset - offset % clusterBytes;
    if (cluster != lastCluster && !allocated.overlaps(cluster, cluster + clusterBytes)) {
      newBytes += clusterBytes;
    }
    lastCluster = cluster;
  }

  long neededBytes() {
    long bytes = Math.max(0, newBytes - spareBytes);
    return bytes + bytes / BYTES_PER_METADATA_BYTE;
  }

  /** Refuses unless all images can grow, including those that share a file system. */
  static void requireSpace(List<ImageGrowth> images) throws IOException {
    Map<FileStore, List<ImageGrowth>> fileSystems = new LinkedHashMap<>();
    for (ImageGrowth image : images.stream().filter(each -> each.neededBytes() > 0).toList()) {
      if (!Files.isRegularFile(image.path)) {
        throw refusal(
            image.path.toString(), "extend the device by " + SizeText.of(image.neededBytes()));
      }
      fileSystems
          .computeIfAbsent(Files.getFileStore(image.path), _ -> new ArrayList<>())
          .add(image);
    }
    for (Map.Entry<FileStore, List<ImageGrowth>> each : fileSystems.entrySet()) {
      long needed = each.getValue().stream().mapToLong(ImageGrowth::neededBytes).sum();
      long free = each.getKey().getUsableSpace();
      if (needed > free) {
        throw refusal(
            each.getValue().stream().map(it -> "" + it.path).collect(Collectors.joining(", ")),
            "about %s is needed and %s is available; free some space"
                .formatted(SizeText.of(needed), SizeText.of(free)));
      }
    }
  }

  private static LibraryException refusal(String paths, String advice) {
    return new LibraryException(
        "not enough space to restore " + paths + ": " + advice + ", or use --no-space-check");
  }
}
