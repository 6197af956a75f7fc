package io.intarsia.library.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.archive.TarReader;
import io.intarsia.formats.image.archive.ZipReader;
import io.intarsia.formats.image.compressed.Compression;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Names a kept file by its bytes, because its recorded format is that of the disk inside it. */
public final class OriginalFile {
  private OriginalFile() {}

  /** Null if the version has no kept file, or if that is withheld. */
  public static @Nullable String suffix(StableFiles files, VersionDetails version)
      throws IOException {
    var kept = version.file();
    return kept == null || files.withholdsOriginal()
        ? null
        : suffix(files, version.summary().id(), kept.format());
  }

  /** What follows {@code NAME-V}, such as {@code .original.tar.gz}. */
  public static String suffix(StableFiles files, String id, String format) throws IOException {
    try (ByteSource file = files.open(id, StableFiles.Kind.ORIGINAL, 0)) {
      Compression compression = Compression.of(file, null);
      if (compression == null || format.equals("box")) { // a box may be any kind of archive
        return ".original" + (format.equals("box") ? ".box" : extension(file, format));
      }
      try (var plain = compression.open(file)) {
        var head = new MemorySource("head", plain.readNBytes(512));
        return ".original" + extension(head, format) + extension(file, format);
      } catch (MalformedException | UnsupportedException e) {
        return ".original.raw"; // only --format raw accepts such a file
      }
    }
  }

  private static String extension(ByteSource file, String format) throws IOException {
    Compression compression = Compression.of(file, null);
    if (compression != null) {
      return "." + compression.format().replace("zip", "z").replace("zstd", "zst"); // .gz, .bz2
    }
    boolean isTar = TarReader.isTar(file) && !format.equals("ova");
    return isTar ? ".tar" : ZipReader.isZip(file) ? ".zip" : "." + format.replaceAll("\\W", "");
  }
}
