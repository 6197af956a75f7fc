package io.intarsia.library.manifest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An indexed file system.
 *
 * @param type as {@code blkid} names it
 * @param reader the name and version of the reader
 * @param root the attributes and object of the root directory
 * @param files the number of regular files, counting each hard link
 * @param directories the number of directories, including the root
 * @param notes warnings from the reader
 * @param hardLinks the pieces of the {@link HardLinks} table
 * @param defaultRoot the directory that a default mount shows as its root; null if that is the
 *     actual root
 * @param gaps what the listing does not cover; null if there was nothing to record, or if release
 *     0.4.0 or earlier wrote the manifest
 */
public record FileSystemManifest(
    String type,
    @Nullable String uuid,
    @Nullable String label,
    int blockSize,
    String reader,
    DirectoryEntry root,
    long files,
    long directories,
    List<String> notes,
    List<Fingerprint> hardLinks,
    byte @Nullable [] defaultRoot,
    @Nullable List<ListingGap> gaps) {
  private static final int MAX_PATH_BYTES = 1 << 20;
  private static final int MAX_GAPS = 256;

  /** Stands for a missing default root when further fields follow. */
  private static final byte[] TOP = {'/'};

  // Not a compact constructor: javac would drop the array's @Nullable from the class file.
  public FileSystemManifest(
      String type,
      @Nullable String uuid,
      @Nullable String label,
      int blockSize,
      String reader,
      DirectoryEntry root,
      long files,
      long directories,
      List<String> notes,
      List<Fingerprint> hardLinks,
      byte @Nullable [] defaultRoot,
      @Nullable List<ListingGap> gaps) {
    this.type = type;
    this.uuid = uuid;
    this.label = label;
    this.blockSize = blockSize;
    this.reader = reader;
    this.root = root;
    this.files = files;
    this.directories = directories;
    this.notes = List.copyOf(notes);
    this.hardLinks = List.copyOf(hardLinks);
    this.defaultRoot = defaultRoot;
    this.gaps = gaps == null ? null : List.copyOf(gaps);
  }

  public FileSystemManifest withGaps(@Nullable List<ListingGap> others) {
    return new FileSystemManifest(
        type,
        uuid,
        label,
        blockSize,
        reader,
        root,
        files,
        directories,
        notes,
        hardLinks,
        defaultRoot,
        others);
  }

  public Fingerprint put(ObjectSink sink) throws IOException {
    return put(sink, notes);
  }

  /** Writes the manifest with other notes. */
  public Fingerprint put(ObjectSink sink, List<String> notes) throws IOException {
    BodyWriter body = new BodyWriter();
    ReferenceTable references = new ReferenceTable();
    Texts.write(body, type);
    Texts.writeOptional(body, uuid);
    Texts.writeOptional(body, label);
    body.varint(blockSize);
    Texts.write(body, reader);
    root.write(body, references);
    body.varint(files).varint(directories);
    Texts.writeList(body, notes);
    body.varint(hardLinks.size());
    for (Fingerprint piece : hardLinks) {
      body.varint(references.object(piece));
    }
    if (defaultRoot != null || gaps != null) {
      body.bytes(defaultRoot == null ? TOP : defaultRoot);
    }
    if (gaps != null) {
      body.varint(gaps.size());
      gaps.forEach(gap -> gap.write(body));
    }
    return sink.put(StoredObject.of(Kinds.FILE_SYSTEM, references, body.toByteArray()));
  }

  public static FileSystemManifest get(ObjectSource objects, Fingerprint fingerprint)
      throws IOException {
    StoredObject object = objects.get(fingerprint);
    BodyReader body = References.open(object, Kinds.FILE_SYSTEM);
    String type = Texts.read(body);
    String uuid = Texts.readOptional(body);
    String label = Texts.readOptional(body);
    int blockSize = body.varintInt(Integer.MAX_VALUE);
    String reader = Texts.read(body);
    DirectoryEntry root = DirectoryEntry.read(body, object);
    if (root.type() != FileType.DIRECTORY) {
      throw new InvalidObjectException("the root of a file system is not a directory");
    }
    long files = body.varint(Long.MAX_VALUE);
    long directories = body.varint(Long.MAX_VALUE);
    List<String> notes = Texts.readList(body);
    List<Fingerprint> hardLinks =
        body.list(StoredObject.MAX_REFERENCES, 1, () -> References.object(body, object));
    byte[] defaultRoot = body.remaining() > 0 ? body.bytes(MAX_PATH_BYTES) : null;
    List<ListingGap> gaps =
        body.remaining() > 0 ? body.list(MAX_GAPS, 2, () -> ListingGap.read(body)) : null;
    return new FileSystemManifest(
        type,
        uuid,
        label,
        blockSize,
        reader,
        root,
        files,
        directories,
        notes,
        hardLinks,
        gaps != null && Arrays.equals(defaultRoot, TOP) ? null : defaultRoot,
        gaps);
  }
}
