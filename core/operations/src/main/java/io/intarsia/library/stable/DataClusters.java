package io.intarsia.library.stable;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.image.mapped.DataBlocks;
import io.intarsia.formats.image.qcow2.Qcow2File;
import io.intarsia.formats.image.qcow2.Qcow2Writer;
import java.io.IOException;
import java.util.StringTokenizer;

/**
 * The clusters of a disk that are not all zeros, as text: pairs of a gap and a run. The block map
 * cannot supply them, because which zeros are holes depends on how the disk was stored.
 */
final class DataClusters {
  private static final int CLUSTER = Qcow2Writer.BLOCK_BYTES;

  private DataClusters() {}

  static Qcow2File plan(CachedValues values, String key, ByteSource disk) throws IOException {
    DataBlocks data = new DataBlocks(disk.size(), CLUSTER);
    StringTokenizer numbers = new StringTokenizer(values.get(key, () -> find(DiskCopy.of(disk))));
    for (long end = 0; numbers.hasMoreTokens(); ) {
      long start = end + Long.parseLong(numbers.nextToken()) * CLUSTER;
      end = start + Long.parseLong(numbers.nextToken()) * CLUSTER;
      data.add(start, Math.min(end, disk.size()) - start);
    }
    return new Qcow2File(data);
  }

  private static String find(ByteSource disk) throws IOException {
    StringBuilder text = new StringBuilder();
    byte[] bytes = new byte[CLUSTER];
    long end = 0;
    for (long at = disk.nextData(0); at < disk.size(); ) {
      long first = at / CLUSTER;
      long next = first;
      for (; next * CLUSTER < disk.size(); next++) {
        int length = (int) Math.min(disk.size() - next * CLUSTER, CLUSTER);
        disk.read(next * CLUSTER, bytes, 0, length);
        if (Zeros.isZero(bytes, 0, length)) {
          break;
        }
      }
      if (next > first) {
        text.append(first - end).append(' ').append(next - first).append(' ');
        end = next;
      }
      at = disk.nextData(Math.min(disk.size(), (next + 1) * CLUSTER));
    }
    return text.toString().strip();
  }
}
