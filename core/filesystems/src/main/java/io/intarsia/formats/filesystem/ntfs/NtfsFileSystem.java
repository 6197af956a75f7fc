package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.InodeTable;
import io.intarsia.formats.filesystem.Omission;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An NTFS volume. Its log is not replayed. */
public final class NtfsFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("ntfs/3", NtfsFileSystem::recognises, NtfsFileSystem::open);

  private static final int MAX_OPEN_FILES = 8;
  private static final long MAX_COMPARED_RECORDS = 1 << 26;
  private static final byte[] WOF_STREAM = Names.utf16("WofCompressedData");

  private final Volume volume;
  private final Mft mft;
  private final RecordHeaders headers;
  private final VolumeState state;
  private final FileKinds kinds;

  /** Callers reopen a file for each of its pieces, and a long run list is slow to read. */
  private final RecentlyUsed<Long, Opened> contents =
      new RecentlyUsed<>(
          Runs.MAX_RUNS, opened -> Math.max(opened.runs(), Runs.MAX_RUNS / MAX_OPEN_FILES));

  private record Opened(ByteSource content, int runs) {}

  /** Cached because callers make several calls in a row for one file. */
  private volatile FileKinds.@Nullable Kind last;

  private NtfsFileSystem(Volume volume, Mft mft, VolumeState state, List<String> notes) {
    super("ntfs", volume.boot().serialText(), state.label(), volume.clusterSize(), notes);
    this.volume = volume;
    this.mft = mft;
    this.headers = new RecordHeaders(mft);
    this.state = state;
    this.kinds = new FileKinds(new LinkTargets(mft));
  }

  private static NtfsFileSystem open(ByteSource source) throws IOException {
    BootSector boot = BootSector.find(source);
    if (boot == null) {
      throw new MalformedException(source.description(), "both boot sectors are invalid");
    }
    Volume volume = new Volume(source, boot);
    Mft mft = Mft.open(volume);
    VolumeState state = VolumeState.read(mft);
    List<String> notes = new ArrayList<>(state.problems());
    if (boot.offset() != 0) {
      notes.add("The boot sector is damaged; its copy was read.");
    }
    if (mft.mirrorUsed()) {
      notes.add("The first record of $MFT is damaged; its copy in $MFTMirr was read.");
    }
    if (!volume.isWhole()) {
      notes.add("The volume is larger than its source; what lies beyond cannot be read.");
    }
    return new NtfsFileSystem(volume, mft, state, notes);
  }

  @Override
  public boolean hasUnappliedChanges() {
    return state.hasUnappliedChanges();
  }

  @Override
  public boolean isTruncated() {
    return !volume.isWhole();
  }

  @Override
  public Inode root() throws IOException {
    return volume.requireRoot(inode(RECORD_ROOT));
  }

  @Override
  public Inode inode(long number) throws IOException {
    return kind(number).inode();
  }

  private FileKinds.Kind kind(long number) throws IOException {
    FileKinds.Kind known = last;
    if (known != null && known.inode().number() == number) {
      return known;
    }
    if (number < FIRST_USER_RECORD && number != RECORD_ROOT) {
      throw volume.malformed("record " + number + " of $MFT is reserved");
    }
    FileKinds.Kind kind = kinds.of(FileRecord.read(mft, number));
    last = kind;
    return kind;
  }

  private FileKinds.Kind kind(Inode inode, FileType type) throws IOException {
    FileKinds.Kind kind = kind(inode.number());
    requireType(inode, kind.inode().type(), type);
    return kind;
  }

  /** {@inheritDoc} Omits system files, DOS names and stale entries. */
  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    listWithStale(
        directory,
        (name, number, sequence) -> {
          if (!isStale(number, sequence)) {
            visitor.entry(name, number);
          }
        });
  }

  @Override
  public boolean isStale(long inode, int generation) throws IOException {
    return headers.isStale(inode, generation);
  }

  /** Version 2 differs only in that it listed stale entries. */
  @Override
  public boolean hasSameListingIn(String readerVersion) throws IOException {
    volume.loadOnlyBlocks();
    boolean[] isSame = {readerVersion.equals("ntfs/2") && mft.count() <= MAX_COMPARED_RECORDS};
    for (long number = RECORD_ROOT; isSame[0] && number < mft.count(); number++) {
      if (headers.isDirectory(number)) {
        try {
          new DirectoryIndex(FileRecord.read(mft, number))
              .list((reference, _, _) ->
                  isSame[0] &= !isStale(reference & REFERENCE_MASK, sequence(reference)));
        } catch (MalformedException e) {
          // Both versions lose the same entries.
        }
      }
    }
    return isSame[0];
  }

  private static int sequence(long reference) {
    return (int) (reference >>> REFERENCE_BITS);
  }

  @Override
  public void listWithStale(Inode directory, ReferenceVisitor visitor) throws IOException {
    FileRecord record = kind(directory, FileType.DIRECTORY).record();
    boolean[] hasInvalidName = {false};
    new DirectoryIndex(record)
        .list((reference, key, at) -> {
          long number = reference & REFERENCE_MASK;
          if (number < FIRST_USER_RECORD || key[at + NAME_SPACE] == NAMESPACE_DOS) {
            return;
          }
          int units = DirectoryIndex.nameLength(key, at);
          byte[] name = Names.utf8(key, at + NAME_CHARS, units);
          if (EntryNames.isValid(name)) {
            visitor.entry(name, number, sequence(reference));
          } else {
            hasInvalidName[0] = true;
          }
        });
    if (hasInvalidName[0]) {
      throw record.malformed("a file name is empty or contains a slash or NUL");
    }
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    FileKinds.Kind kind = kind(file, FileType.FILE);
    if (kind.wof() != null) {
      if (kind.inode().size() > 0) {
        visitor.extent(new Extent(0, kind.inode().size(), Extent.Kind.ELSEWHERE, -1));
      }
      return;
    }
    Stream data = kind.data();
    if (data != null) {
      new FileExtents(volume, data, visitor).visit();
    }
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    Opened known = contents.known(file.number());
    if (known != null) {
      return known.content();
    }
    FileKinds.Kind kind = kind(file, FileType.FILE);
    String name = "file " + file.number();
    if (kind.wof() != null && kind.inode().size() > 0) {
      return openWof(kind, kind.wof(), name);
    }
    Stream data = kind.data();
    if (data == null) {
      return new MemorySource(volume.source().description() + " > " + name, new byte[0]);
    }
    ByteSource content = data.open(volume, volume.source(), name);
    if (data.resident() == null) {
      contents.put(file.number(), new Opened(content, data.runs().count()));
    }
    return content;
  }

  private ByteSource openWof(FileKinds.Kind kind, ReparsePoint point, String name)
      throws IOException {
    Stream compressed = kind.record().stream(TYPE_DATA, WOF_STREAM);
    if (compressed == null) {
      throw kind.record().malformed("WOF-compressed file has no data stream");
    }
    ByteSource chunks = compressed.open(volume, volume.source(), name);
    ByteSource content = WofContent.open(point, chunks, kind.inode().size());
    contents.put(kind.inode().number(), new Opened(content, compressed.runs().count()));
    return content;
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    return kind(link, FileType.SYMLINK).target().clone();
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    return namedStreams(inode).xattrs(volume);
  }

  @Override
  public @Nullable Omission omission(Inode inode) throws IOException {
    return namedStreams(inode).isComplete() ? null : Omission.STREAMS;
  }

  private NamedStreams namedStreams(Inode inode) throws IOException {
    FileKinds.Kind kind = kind(inode.number());
    FileType type = kind.inode().type();
    return type == FileType.FILE || type == FileType.DIRECTORY
        ? NamedStreams.of(kind.record(), kind.wof() == null ? Attribute.NO_NAME : WOF_STREAM)
        : new NamedStreams(List.of(), true);
  }

  @Override
  protected SpaceMap spaceMap() throws IOException {
    return new AllocationMap(mft, state);
  }

  @Override
  public @Nullable InodeTable inodesSince(FileSystem earlier, RangeList changed)
      throws IOException {
    if (!(earlier instanceof NtfsFileSystem before)
        || !volume.boot().equals(before.volume.boot())
        || !volume.isWhole()
        || mft.count() > MAX_COMPARED_RECORDS
        || !mft.continues(before.mft)) {
      return null;
    }
    volume.loadOnlyBlocks();
    before.volume.loadOnlyBlocks();
    boolean isClean = state.problems().isEmpty() && before.state.problems().isEmpty();
    ChangedLinks links = new ChangedLinks(mft, before.mft);
    return new NtfsInodeTable(mft, before.mft, changed, links, isClean);
  }

  /**
   * Accepts the backup boot sector only if nothing else is recognized and the MFT is in place,
   * because it survives reformatting.
   */
  private static boolean recognises(ByteSource source) throws IOException {
    if (BootSector.isNamed(source, 0)) {
      return true;
    }
    BootSector copy = BootSector.findCopy(source);
    return copy != null && hasMft(source, copy) && Signatures.name(source) == null;
  }

  private static boolean hasMft(ByteSource source, BootSector boot) throws IOException {
    long offset = boot.mftCluster() * boot.clusterSize();
    return offset <= source.size() - boot.recordSize()
        && LittleEndian.i32(source.read(offset, Integer.BYTES), 0) == MAGIC_FILE;
  }
}
