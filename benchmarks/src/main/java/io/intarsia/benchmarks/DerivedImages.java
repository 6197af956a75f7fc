package io.intarsia.benchmarks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.SplittableRandom;

/**
 * Grows a family of images below {@code base@1}. Each has a package database of its own, so that no
 * command can reuse the result for another image.
 */
public final class DerivedImages {
  private static final ImageReference BASE = new ImageReference("base", 1);
  private static final String FIELD = "\nMaintainer: ";

  private DerivedImages() {}

  /**
   * Takes the store's directory, a copy of the base's disk that may be changed, the number of the
   * disk's 4 KiB block in which dpkg's database begins, and how many versions there are to be.
   */
  public static void main(String[] args) throws IOException {
    Path path = Path.of(args[1]);
    int block = Integer.parseInt(args[2]);
    BitSet changed = new BitSet();
    changed.set(block);
    try (Library library = Libraries.open(Path.of(args[0]));
        RandomAccessFile disk = new RandomAccessFile(path.toFile(), "rw");
        ByteSource source = FileSource.open(path)) {
      long maintainer = maintainer(disk, (long) block * ChangedBlocks.BYTES);
      String baseId = library.show(BASE).summary().id();
      int number = library.list().size();
      for (long left = Long.parseLong(args[3]) - library.stats().versions(); left > 0; left--) {
        disk.seek(maintainer);
        disk.writeBytes(number + " ");
        library.checkIn(
            new ChangedDisk(source, baseId, 0, new ChangedBlocks(changed, source.size())),
            CheckInRequest.builder("image" + number).derivedFrom(parent(number)).build(),
            Progress.none());
        number++;
      }
    }
  }

  /** The offset of the first package's maintainer, which no command depends on. */
  private static long maintainer(RandomAccessFile disk, long blockOffset) throws IOException {
    byte[] block = new byte[ChangedBlocks.BYTES];
    disk.seek(blockOffset);
    disk.readFully(block);
    int at = new String(block, ISO_8859_1).indexOf(FIELD);
    if (at < 0) {
      throw new IOException("the block does not hold the start of a dpkg database");
    }
    return blockOffset + at + FIELD.length();
  }

  /** The base for 60% of the images, and any earlier image for the others. */
  private static ImageReference parent(int number) {
    SplittableRandom random = new SplittableRandom(number);
    return number == 1 || random.nextDouble() < 0.6
        ? BASE
        : new ImageReference("image" + random.nextInt(1, number), 1);
  }
}
