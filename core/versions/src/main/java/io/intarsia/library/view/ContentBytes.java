package io.intarsia.library.view;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads a stored content sequentially. */
public final class ContentBytes {
  private static final int STEP_BYTES = 1 << 16;

  private ContentBytes() {}

  /** Takes pieces in order. */
  public interface Visitor {
    void bytes(byte[] bytes) throws IOException;

    void zeros(long length) throws IOException;
  }

  /** Visits all bytes of a content; throws {@link LibraryException} if it is unknown. */
  public static void visit(ChunkReader reader, ContentId content, Visitor visitor)
      throws IOException {
    switch (content.kind()) {
      case UNKNOWN -> throw new LibraryException(whyUnknown(content.absence()));
      case EMPTY -> {}
      case CHUNK -> visitor.bytes(reader.readChunk(content.requireFingerprint()));
      case LIST -> {
        ContentList list = ContentList.open(reader::readObject, content.requireFingerprint());
        list.visit(
            0,
            list.size(),
            new ContentList.Visitor() {
              @Override
              public void chunk(long offset, int length, Fingerprint fingerprint)
                  throws IOException {
                visitor.bytes(reader.readChunk(fingerprint));
              }

              @Override
              public void hole(long offset, long length) throws IOException {
                visitor.zeros(length);
              }
            });
      }
    }
  }

  /** Why a file has no content that is known, as a message. */
  public static String whyUnknown(@Nullable Absence absence) {
    return absence == null
        ? "this file was unreadable when its image was checked in; run 'intarsia show' for the"
            + " reason"
        : "this file cannot be read: its "
            + absence.reason()
            + "; the stored disk image is nevertheless complete";
  }

  public static void copy(ChunkReader reader, ContentId content, OutputStream out)
      throws IOException {
    visit(reader, content, writingTo(out));
  }

  public static Visitor writingTo(OutputStream out) {
    return new Visitor() {
      @Override
      public void bytes(byte[] bytes) throws IOException {
        out.write(bytes);
      }

      @Override
      public void zeros(long length) throws IOException {
        byte[] zeros = new byte[(int) Math.min(STEP_BYTES, length)];
        for (long left = length; left > 0; left -= zeros.length) {
          out.write(zeros, 0, (int) Math.min(zeros.length, left));
        }
      }
    };
  }

  /** Reads a small regular file as UTF-8, or throws {@link LibraryException}. */
  public static String text(ChunkReader reader, DirectoryEntry file, int maxBytes)
      throws IOException {
    if (file.type() != FileType.FILE || file.size() > maxBytes) {
      throw new LibraryException("not a regular file, or larger than " + maxBytes + " bytes");
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    copy(reader, file.content(), text);
    return text.toString(StandardCharsets.UTF_8);
  }
}
