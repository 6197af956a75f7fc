package io.intarsia.library.checkout;

import io.intarsia.formats.image.mapped.BlockWriter;
import io.intarsia.formats.image.mapped.DataBlocks;
import java.io.IOException;
import java.nio.file.Path;

/** An image file in a format that allocates space for each data block. */
record ContainerSink(NewFile file, BlockWriter writer) implements DiskSink {
  /** Creates an image, after one pass over the disk to find its data blocks. */
  static ContainerSink create(
      ContainerFormat format, NewFile.Target target, OutgoingDisk disk, int sectorBytes)
      throws IOException {
    format.requireFits(disk.size());
    DataBlocks data = new DataBlocks(disk.size(), format.blockBytes(disk.size()));
    disk.addTo(data);
    NewFile file = NewFile.create(target);
    try {
      return new ContainerSink(
          file, format.writer(file.channel(), data, nameForDescriptor(target.path()), sectorBytes));
    } catch (IOException | RuntimeException e) {
      try (file) {
        throw e;
      }
    }
  }

  /** The file name, or a simple substitute if a descriptor cannot represent it. */
  static String nameForDescriptor(Path file) {
    String name = file.getFileName() + "";
    boolean plain = name.length() <= 255 && name.chars().allMatch(c -> c >= ' ' && c != '"');
    return plain ? name : "disk.vmdk";
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException {
    writer.write(diskOffset, bytes, offset, length);
  }

  @Override
  public void finish() throws IOException {
    writer.finish();
    file.keep();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
