package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.MemorySource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/** Lays out a tar archive around sources, as specified in docs/internals/formats/stable.md. */
public final class TarFile {
  private static final int BLOCK = 512;

  private final List<ByteSource> parts = new ArrayList<>();

  /** Adds a member whose name has at most 100 bytes; a directory's ends in a slash. */
  public void add(String name, int mode, long owner, ByteSource content) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setMode(mode);
    entry.setUserId(owner);
    entry.setGroupId(owner);
    entry.setModTime(0);
    entry.setSize(content.size());
    byte[] header = new byte[BLOCK];
    entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding("UTF-8"), true);
    byte[] padding = new byte[Math.floorMod(-content.size(), BLOCK)];
    parts.addAll(List.of(new MemorySource(name, header), content, new MemorySource(name, padding)));
  }

  /** The archive. Closing it leaves the members open. */
  public ByteSource finish() {
    parts.add(new MemorySource("end", new byte[2 * BLOCK]));
    return new JoinedDisks("tar", parts);
  }
}
