package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.fat.ClusterVolume;
import java.io.IOException;

/** The clusters and the FAT of an exFAT volume. */
final class Volume extends ClusterVolume {
  private final BootRegion boot;

  Volume(ByteSource source, BootRegion boot) {
    super(source, boot.heapOffset(), boot.clusters(), boot.clusterBytes());
    this.boot = boot;
  }

  BootRegion boot() {
    return boot;
  }

  /** Whether all of the volume is in the source. */
  boolean isWhole() {
    return boot.volumeBytes() <= source.size();
  }

  @Override
  protected long link(long cluster) throws IOException {
    byte[] bytes = new byte[Integer.BYTES];
    read(boot.fatOffset() + cluster * Integer.BYTES, bytes, bytes.length);
    int link = LittleEndian.i32(bytes, 0);
    return link == ExfatLayout.END_OF_CHAIN ? END : Integer.toUnsignedLong(link);
  }
}
