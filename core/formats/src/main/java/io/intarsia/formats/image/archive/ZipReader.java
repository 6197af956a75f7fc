package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LimitedChannel;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PagedSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Unpacking;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Lists a zip archive by its central directory. */
public final class ZipReader {
  private static final long LOCAL = 0x04034B50;
  private static final long END = 0x06054B50;
  private static final long SPANNED = 0x08074B50;
  private static final int END_BYTES = 22;
  private static final int MAX_DIRECTORY_BYTES = 8 << 20;
  private static final int MAX_ENTRIES = 16_384;
  private static final int CACHE_BYTES = 1 << 20;

  private ZipReader() {}

  public static boolean isZip(ByteSource file) throws IOException {
    if (file.size() < END_BYTES) {
      return false;
    }
    long magic = LittleEndian.u32(file.read(0, Integer.BYTES), 0);
    return magic == LOCAL || magic == END || magic == SPANNED;
  }

  /** All regular files in directory order, except macOS metadata. */
  public static List<ArchiveMember> list(ByteSource file, Unpacking unpacking) throws IOException {
    // ZipFile has no limits of its own, and keeps all that it reads.
    var channel = new LimitedChannel(new PagedSource(file, CACHE_BYTES), MAX_DIRECTORY_BYTES);
    try (ZipFile zip =
        ZipFile.builder().setSeekableByteChannel(channel).setIgnoreLocalFileHeader(true).get()) {
      List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
      if (entries.size() > MAX_ENTRIES) {
        throw new UnsupportedException(
            file.description(),
            "the archive has more than " + MAX_ENTRIES + " files; " + Archives.UNPACK_IT);
      }
      List<ArchiveMember> members = new ArrayList<>();
      for (ZipArchiveEntry entry : entries) {
        String name = new String(entry.getRawName(), StandardCharsets.UTF_8).replace('\\', '/');
        if (!name.endsWith("/") && !Archives.isMacOsMetadata(name)) {
          zip.getRawInputStream(entry).close(); // sets the data offset
          members.add(
              new ZipMember(
                  name,
                  entry.getSize(),
                  entry.getGeneralPurposeBit().usesEncryption()
                      ? ZipMember.ENCRYPTED
                      : entry.getMethod(),
                  entry.getCrc(),
                  file,
                  entry.getDataOffset(),
                  entry.getCompressedSize(),
                  unpacking));
        }
      }
      return members;
    } catch (UnsupportedException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      channel.rethrowFailure();
      if (channel.isExhausted()) {
        throw new UnsupportedException(
            file.description(),
            "the zip archive's central directory exceeds "
                + (MAX_DIRECTORY_BYTES >> 20)
                + " MiB; "
                + Archives.UNPACK_IT);
      }
      throw new MalformedException(
          file.description(),
          "the zip archive's central directory is damaged or missing; " + Archives.NO_ARCHIVE,
          e);
    }
  }
}
