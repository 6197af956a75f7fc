package io.intarsia.library.extract;

import io.intarsia.bytes.RangeList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes tar members. Damage after a file's first bytes aborts the archive, because its size has
 * already been written.
 */
record TarOutput(PlannedContents contents, OutputStream out, Progress progress)
    implements TarExtraction.Target {
  @Override
  public void begin(DirectoryEntry entry) {
    contents.begin(entry);
  }

  @Override
  public void header(byte[] header) throws IOException {
    out.write(header);
  }

  @Override
  public boolean file(byte[] header, DirectoryEntry entry, RangeList data) throws IOException {
    Member member = new Member(header, data);
    try {
      contents.visit(entry, member);
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      if (member.hasBegun) {
        throw e;
      }
      return false;
    }
    member.writeHeader();
    out.write(new byte[TarHeader.padding(data.bytes())]);
    return true;
  }

  /** Delays the header until there is data to write. */
  private final class Member implements ContentBytes.Visitor {
    private final byte[] header;
    private final RangeList data;
    private boolean hasBegun;
    private long offset;

    Member(byte[] header, RangeList data) {
      this.header = header;
      this.data = data;
    }

    @Override
    public void bytes(byte[] bytes) throws IOException {
      writeHeader();
      out.write(bytes);
      progress.advance(bytes.length);
      offset += bytes.length;
    }

    @Override
    public void zeros(long length) throws IOException {
      if (data.overlaps(offset, offset + length)) {
        writeHeader();
        ContentBytes.writingTo(out).zeros(length);
        progress.advance(length);
      }
      offset += length;
    }

    void writeHeader() throws IOException {
      if (!hasBegun) {
        hasBegun = true;
        out.write(header);
      }
    }
  }
}
