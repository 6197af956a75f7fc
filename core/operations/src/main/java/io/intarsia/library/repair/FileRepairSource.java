package io.intarsia.library.repair;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.compressed.Compression;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An image file, of any format that can be checked in without unpacking it first. */
record FileRepairSource(String name, FileSource file, DiskImage image) implements RepairSource {
  static FileRepairSource open(Path path) throws IOException {
    Threads.ahead("load-holes", FileSource::loadHoleDetection);
    FileSource file = FileSource.open(path);
    try {
      if (Compression.of(file, null) != null) {
        throw new LibraryException("'" + path + "' is compressed; decompress it first");
      }
      DiskImage image = DiskImages.open(file, null, AllowedBackingFiles.of(path, List.of()));
      return new FileRepairSource(path.toString(), file, image);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public void visitDisks(DisksVisitor visitor) throws IOException {
    visitor.disks(image.disks());
  }

  @Override
  public void close() throws IOException {
    try (file) {
      image.close();
    }
  }
}
