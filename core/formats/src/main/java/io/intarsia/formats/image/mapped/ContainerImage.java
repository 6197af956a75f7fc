package io.intarsia.formats.image.mapped;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.FileRuns;
import java.io.IOException;

/** An image file that holds one disk. */
public abstract class ContainerImage implements DiskImage {
  private final String format;
  protected final ByteSource file;
  protected final ByteSource disk;

  protected ContainerImage(String format, ByteSource file, ByteSource disk) {
    this.format = format;
    this.file = file;
    this.disk = disk;
  }

  @Override
  public final String format() {
    return format;
  }

  @Override
  public final ByteSource disk() {
    return disk;
  }

  @Override
  public void visitRuns(FileRuns runs) throws IOException {
    if (disk instanceof MappedDisk mapped) {
      mapped.visitRuns(file, runs);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
