package io.intarsia.formats.image.mapped;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.FileRuns;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An image file that holds one disk. It owns the file, and the parent image if it has one. */
public abstract class ContainerImage implements DiskImage {
  private final String format;
  protected final ByteSource file;
  protected final ByteSource disk;
  private final @Nullable DiskImage parent;

  protected ContainerImage(
      String format, ByteSource file, ByteSource disk, @Nullable DiskImage parent) {
    this.format = format;
    this.file = file;
    this.disk = disk;
    this.parent = parent;
  }

  /** The disk that a map describes, on top of the parent's. */
  protected static MappedDisk mapped(
      ByteSource file, long size, DiskMap map, @Nullable DiskImage parent) {
    ByteSource below = parent == null ? null : parent.disk();
    return new MappedDisk(file.description() + " > disk", size, map, below);
  }

  @Override
  public final String format() {
    return format;
  }

  @Override
  public final ByteSource disk() {
    return disk;
  }

  /** The parent's notes, which subclasses append to their own. */
  @Override
  public List<String> notes() {
    return parent == null ? List.of() : parent.notes();
  }

  @Override
  public void visitRuns(FileRuns runs) throws IOException {
    if (disk instanceof MappedDisk mapped) {
      mapped.visitRuns(file, runs);
    }
  }

  @Override
  public void close() throws IOException {
    try (file;
        parent) {
      // Both are closed, whichever fails.
    }
  }
}
