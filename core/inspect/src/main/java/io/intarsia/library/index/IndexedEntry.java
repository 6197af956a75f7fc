package io.intarsia.library.index;

import static java.util.Objects.requireNonNull;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The encoding of an entry in the index, which omits extended attributes. */
final class IndexedEntry {

  /** Flags that share a byte with the content kind. */
  private static final int HAS_SHA256 = 0x40;

  private static final int IS_ABSENT = 0x80;

  private IndexedEntry() {}

  /** Encodes an entry, with its SHA-256 if known; {@code child} is a directory's number. */
  static byte[] write(DirectoryEntry entry, int child) {
    BodyWriter body = new BodyWriter();
    body.u8(entry.type().code());
    if (entry.type() == FileType.DIRECTORY) {
      body.varint(child);
    }
    body.bytes(entry.name()).varint(entry.mode()).varint(entry.uid()).varint(entry.gid());
    body.signed(entry.mtimeSeconds()).varint(entry.mtimeNanos());
    switch (entry.type()) {
      case FILE -> {
        body.varint(entry.size());
        write(body, entry.content());
      }
      case SYMLINK -> {
        byte[] target = entry.target();
        body.bytes(target == null ? new byte[0] : target);
      }
      case CHARACTER_DEVICE, BLOCK_DEVICE ->
          body.varint(entry.deviceMajor()).varint(entry.deviceMinor());
      case DIRECTORY, FIFO, SOCKET -> {}
    }
    return body.toByteArray();
  }

  private static void write(BodyWriter body, ContentId content) {
    Absence absence = content.absence();
    if (absence != null) {
      body.u8(IS_ABSENT).u8(absence.code());
      return;
    }
    Fingerprint sha256 = content.sha256();
    body.u8(content.kind().code() | (sha256 == null ? 0 : HAS_SHA256));
    for (Fingerprint each : new @Nullable Fingerprint[] {content.fingerprint(), sha256}) {
      if (each != null) {
        body.raw(each.toBytes(), 0, Fingerprint.LENGTH);
      }
    }
  }

  /** Reads a whole entry. */
  static DirectoryEntry read(IndexReader reader, FileIndex index) throws IOException {
    FileType type = requireNonNull(FileType.ofCode(reader.u8()));
    Fingerprint directory = type == FileType.DIRECTORY ? index.directory(reader.number()) : null;
    byte[] name = reader.bytes();
    int mode = reader.number();
    long uid = reader.varint();
    long gid = reader.varint();
    long seconds = reader.signed();
    int nanos = reader.number();
    long size = type == FileType.FILE ? reader.varint() : 0;
    ContentId content = type == FileType.FILE ? content(reader) : ContentId.UNKNOWN;
    byte[] target = type == FileType.SYMLINK ? reader.bytes() : null;
    boolean isDevice = type == FileType.CHARACTER_DEVICE || type == FileType.BLOCK_DEVICE;
    int major = isDevice ? reader.number() : 0;
    int minor = isDevice ? reader.number() : 0;
    return new DirectoryEntry(
        name, type, mode, uid, gid, seconds, nanos, List.of(), size, content, directory, target,
        major, minor);
  }

  private static ContentId content(IndexReader reader) throws IOException {
    int kind = reader.u8();
    if (kind == IS_ABSENT) {
      return ContentId.absent(requireNonNull(Absence.ofCode(reader.u8())));
    }
    ContentId.Kind known = requireNonNull(ContentId.Kind.ofCode(kind & ~HAS_SHA256));
    boolean isStored = known == ContentId.Kind.CHUNK || known == ContentId.Kind.LIST;
    Fingerprint fingerprint = isStored ? reader.fingerprint() : null;
    Fingerprint sha256 = (kind & HAS_SHA256) == 0 ? null : reader.fingerprint();
    return new ContentId(known, fingerprint, sha256, null);
  }

  /** The number of the directory that an entry is; -1 for all else. */
  static int child(IndexReader reader) throws IOException {
    return reader.u8() == FileType.DIRECTORY.code() ? reader.number() : -1;
  }

  static byte[] name(IndexReader reader) throws IOException {
    child(reader);
    return reader.bytes();
  }
}
