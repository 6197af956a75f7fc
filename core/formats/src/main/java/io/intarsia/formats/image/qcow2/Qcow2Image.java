package io.intarsia.formats.image.qcow2;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingOpener;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.mapped.ContainerImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open qcow2 image with its backing chain and data file. */
public final class Qcow2Image extends ContainerImage {
  public static final String FORMAT = "qcow2";

  private final Qcow2Header header;
  private final @Nullable ByteSource dataFile;
  private final CompressedClusters compressed;

  private Qcow2Image(
      ByteSource file,
      Qcow2Header header,
      @Nullable ByteSource dataFile,
      @Nullable DiskImage backing) {
    CompressedClusters compressed = new CompressedClusters(file, header);
    Qcow2Map map = new Qcow2Map(file, dataFile == null ? file : dataFile, header, compressed);
    super(FORMAT, file, mapped(file, header.virtualSize(), map, backing), backing);
    this.header = header;
    this.dataFile = dataFile;
    this.compressed = compressed;
  }

  /** Opens an image and its backing chain. Takes ownership of the file on success. */
  public static Qcow2Image open(ByteSource file, BackingFiles files, BackingOpener opener)
      throws IOException {
    Qcow2Header header = Qcow2Header.parse(file);
    ByteSource dataFile = openDataFile(file, header, files);
    try {
      return new Qcow2Image(file, header, dataFile, openBacking(header, files, opener));
    } catch (IOException | RuntimeException e) {
      if (dataFile != null) {
        dataFile.close();
      }
      throw e;
    }
  }

  /** The backing file that an image names; null if it has none or is not qcow2. */
  public static @Nullable BackingName backing(ByteSource file) throws IOException {
    if (file.size() < Integer.BYTES
        || BigEndian.i32(file.read(0, Integer.BYTES), 0) != Qcow2Layout.MAGIC) {
      return null;
    }
    Qcow2Header header = Qcow2Header.parse(file);
    String name = header.backingName();
    return name == null ? null : new BackingName(name, header.extensions().backingFormat());
  }

  /** The size of the disk, which is read without opening the backing file. */
  public static long virtualBytes(ByteSource file) throws IOException {
    return Qcow2Header.parse(file).virtualSize();
  }

  /** The stored name of a backing file, and its format if stated. */
  public record BackingName(String name, @Nullable String format) {}

  private static @Nullable ByteSource openDataFile(
      ByteSource file, Qcow2Header header, BackingFiles files) throws IOException {
    if (!header.has(Qcow2Layout.FEATURE_DATA_FILE)) {
      return null;
    }
    String name = header.extensions().dataFile();
    if (name == null) {
      throw new MalformedException(file.description(), "the external data file name is missing");
    }
    return files.open(name).source();
  }

  private static @Nullable DiskImage openBacking(
      Qcow2Header header, BackingFiles files, BackingOpener opener) throws IOException {
    if (header.backingName() == null) {
      return null;
    }
    ByteSource given = files.below();
    if (given != null) {
      return opener.open(
          new BackingFiles.Backing(given, BackingFiles.none(given.description())), "raw");
    }
    BackingFiles.Backing backing = files.open(header.backingName());
    return opener.openOrClose(backing, header.extensions().backingFormat());
  }

  @Override
  public List<String> leftOut() {
    List<String> phrases = new ArrayList<>();
    if (header.snapshots() > 0) {
      phrases.add(counted(header.snapshots(), "internal snapshot"));
    }
    if (header.extensions().bitmaps() > 0) {
      phrases.add(counted(header.extensions().bitmaps(), "bitmap"));
    }
    return phrases;
  }

  @Override
  public List<String> notes() {
    List<String> sentences = new ArrayList<>();
    if (header.has(Qcow2Layout.FEATURE_CORRUPT)) {
      sentences.add("The image is marked corrupt, but was read anyway.");
    }
    if (header.has(Qcow2Layout.FEATURE_DIRTY)) {
      sentences.add("The image was not closed properly, but was read anyway.");
    }
    sentences.addAll(super.notes());
    return sentences;
  }

  private static String counted(long count, String what) {
    return count + " " + what + (count == 1 ? "" : "s");
  }

  @Override
  public void close() throws IOException {
    compressed.close();
    try (dataFile) {
      super.close();
    }
  }
}
