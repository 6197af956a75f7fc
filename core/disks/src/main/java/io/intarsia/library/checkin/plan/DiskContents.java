package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.table.LongColumn;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The regular files of a disk, numbered from 0, and how to read them. Each takes up to 24 bytes
 * plus its claims. Reading is thread-safe once the plan is complete.
 */
public final class DiskContents {
  private final ByteSource disk;
  private final ClaimedRanges claims;
  private final List<FileSystem> fileSystems = new ArrayList<>();
  private final LongColumn inode = new LongColumn();
  private final LongColumn size = new LongColumn();
  private final LongColumn fileSystem = new LongColumn();
  private final BitSet indirect = new BitSet();

  /** Has one more row, where the claims of the last content end. */
  private final LongColumn firstClaim = new LongColumn();

  /** Maps a disk offset to the latest content whose first claim starts there. */
  private LongIntMap byFirstOffset = new LongIntMap();

  private final FileNames names = new FileNames();
  private final Sharing sharing = new Sharing();

  private final Map<Thread, OpenFile> openFiles = new ConcurrentHashMap<>();
  private final Map<Integer, String> failures = new ConcurrentHashMap<>();

  /** A file that a thread reads, probably from its start to its end. */
  private record OpenFile(int content, ByteSource source) {}

  DiskContents(ByteSource disk, ClaimedRanges claims) {
    this.disk = disk;
    this.claims = claims;
    firstClaim.add(0);
  }

  /** The paths of the contents. */
  public FileNames names() {
    return names;
  }

  /** A partial copy has no claims for the bytes that it shares with its original. */
  public Sharing sharing() {
    return sharing;
  }

  long inode(int content) {
    return inode.get(content);
  }

  int addFileSystem(FileSystem newFileSystem) {
    fileSystems.add(newFileSystem);
    return fileSystems.size() - 1;
  }

  /** Adds a content whose claims were just added; {@code readIndirect} reads it by file system. */
  int add(
      int fs,
      long inodeNumber,
      long sizeBytes,
      int firstClaimIndex,
      boolean readIndirect,
      @Nullable SharedData shared) {
    int content = count();
    inode.add(inodeNumber);
    size.add(sizeBytes);
    firstClaim.set(content, firstClaimIndex);
    firstClaim.add(claims.size());
    fileSystem.add(fs);
    indirect.set(content, readIndirect);
    if (shared != null) {
      sharing.add(content, shared);
    } else if (firstClaimIndex < claims.size()) {
      byFirstOffset.put(claims.disk(firstClaimIndex), content);
    }
    return content;
  }

  /** A content with the claims just added (a reflink), or {@link ContentOfInode#NONE}. */
  int sameAs(long sizeBytes, int firstClaimIndex) {
    int claimCount = claims.size() - firstClaimIndex;
    int known =
        claimCount == 0 ? LongIntMap.ABSENT : byFirstOffset.get(claims.disk(firstClaimIndex));
    if (known == LongIntMap.ABSENT
        || known >= count()
        || sharing.of(known) != null
        || size.get(known) != sizeBytes
        || firstClaim.getInt(known + 1) - firstClaim.getInt(known) != claimCount) {
      return ContentOfInode.NONE;
    }
    for (int i = 0; i < claimCount; i++) {
      if (!claims.same(firstClaim.getInt(known) + i, firstClaimIndex + i)) {
        return ContentOfInode.NONE;
      }
    }
    return known;
  }

  void truncate(int newCount) {
    inode.truncate(newCount);
    size.truncate(newCount);
    fileSystem.truncate(newCount);
    firstClaim.truncate(newCount + 1);
    names.truncate(newCount);
    sharing.truncate(newCount);
  }

  /** Frees what only {@link #sameAs} needs. */
  void complete() {
    byFirstOffset = new LongIntMap();
  }

  public int count() {
    return size.size();
  }

  /** Logical size in bytes. */
  public long size(int content) {
    return size.get(content);
  }

  /** Visits the disk ranges that a content claims, in file order. */
  public void visitClaims(int content, VolumeMap.PlaceVisitor visitor) throws IOException {
    for (int claim = firstClaim.getInt(content); claim < firstClaim.getInt(content + 1); claim++) {
      visitor.place(claims.file(claim), claims.disk(claim), claims.length(claim));
    }
  }

  /** Visits the disk ranges of a part of a content in file order, clipped to that part. */
  public void visitClaims(int content, long from, long to, VolumeMap.PlaceVisitor visitor)
      throws IOException {
    for (int claim = firstClaimEndingAfter(content, from);
        claim < firstClaim.getInt(content + 1) && claims.file(claim) < to;
        claim++) {
      long file = claims.file(claim);
      long start = Math.max(from, file);
      long end = Math.min(to, file + claims.length(claim));
      visitor.place(start, claims.disk(claim) + start - file, end - start);
    }
  }

  /** Whether the content must be read through its file system, as compressed files are. */
  public boolean isIndirect(int content) {
    return indirect.get(content);
  }

  /** The next offset that is not known to be a hole, else the content's size. */
  public long nextClaimed(int content, long offset) throws IOException {
    if (indirect.get(content)) {
      return nextIndirect(content, offset);
    }
    int claim = firstClaimEndingAfter(content, offset);
    long next =
        claim < firstClaim.getInt(content + 1)
            ? Math.max(offset, claims.file(claim))
            : size.get(content);
    SharedData shared = sharing.of(content);
    return shared == null ? next : shared.common().ranges().next(offset, next);
  }

  /** If the file cannot be opened here, the failure is reported later, when it is read. */
  private long nextIndirect(int content, long offset) throws IOException {
    try {
      return Math.clamp(open(content).nextData(offset), offset, size.get(content));
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      return offset;
    }
  }

  /** Records that a content is unreadable, so that it is stored as blocks only. */
  public void fail(int content, Exception problem) {
    String message = problem.getMessage();
    failures.putIfAbsent(content, message == null ? problem.getClass().getSimpleName() : message);
  }

  /** Why a content cannot be read, or null when that is not known. */
  public @Nullable String failure(int content) {
    return failures.isEmpty() ? null : failures.get(content);
  }

  /**
   * Reads bytes of a content; holes come as zeros.
   *
   * @throws MalformedException if an {@linkplain #isIndirect indirect} content is damaged; likewise
   *     {@link UnsupportedException} and {@link OutOfRangeException}
   */
  public void read(int content, long offset, byte[] target, int targetOffset, int length)
      throws IOException {
    if (indirect.get(content)) {
      readIndirect(content, offset, target, targetOffset, length);
      return;
    }
    DiskReads reads = new DiskReads(new DenseSource(disk), target);
    read(content, offset, reads, targetOffset, length);
    reads.finish();
  }

  /** Queues a read of a content that is not {@linkplain #isIndirect indirect}. */
  public void read(int content, long offset, DiskReads reads, int targetOffset, int length)
      throws IOException {
    if (sharing.of(content) == null) {
      readClaims(content, offset, reads, targetOffset, length);
      return;
    }
    ArrayDeque<Part> parts = new ArrayDeque<>(List.of(new Part(content, offset, offset + length)));
    while (!parts.isEmpty()) {
      Part part = parts.pop();
      long to = part.to;
      if (sharing.of(part.content) instanceof SharedData.Planned(int original, var common)) {
        to = common.ranges().next(part.from, part.to);
        long sharedEnd = Math.min(part.to, common.ranges().nextOutside(to));
        if (sharedEnd < part.to) {
          parts.push(new Part(part.content, sharedEnd, part.to));
        }
        if (to < sharedEnd) {
          parts.push(new Part(original, to, sharedEnd));
        }
      }
      if (part.from < to) {
        int at = targetOffset + (int) (part.from - offset);
        readClaims(part.content, part.from, reads, at, (int) (to - part.from));
      }
    }
  }

  private record Part(int content, long from, long to) {}

  private void readClaims(int content, long offset, DiskReads reads, int targetOffset, int length)
      throws IOException {
    long end = offset + length;
    long filled = offset;
    for (int claim = firstClaimEndingAfter(content, offset);
        claim < firstClaim.getInt(content + 1) && claims.file(claim) < end;
        claim++) {
      long from = Math.max(offset, claims.file(claim));
      long to = Math.min(end, claims.file(claim) + claims.length(claim));
      long at = claims.disk(claim) + (from - claims.file(claim));
      reads.addZeros(targetOffset + (int) (filled - offset), targetOffset + (int) (from - offset));
      reads.add(at, targetOffset + (int) (from - offset), (int) (to - from));
      filled = to;
    }
    reads.addZeros(targetOffset + (int) (filled - offset), targetOffset + length);
  }

  private void readIndirect(int content, long offset, byte[] target, int targetOffset, int length)
      throws IOException {
    ByteSource file = open(content);
    Ranges.check(file, offset, length);
    file.read(offset, target, targetOffset, length);
  }

  /** The file, kept open for the next read of this thread. */
  private ByteSource open(int content) throws IOException {
    OpenFile known = openFiles.get(Thread.currentThread());
    if (known != null && known.content() == content) {
      return known.source();
    }
    FileSystem fs = fileSystems.get(fileSystem.getInt(content));
    ByteSource file = fs.open(fs.inode(inode.get(content)));
    openFiles.put(Thread.currentThread(), new OpenFile(content, file));
    if (known != null) {
      known.source().close();
    }
    return file;
  }

  private int firstClaimEndingAfter(int content, long offset) {
    return BinarySearch.first(
        firstClaim.getInt(content),
        firstClaim.getInt(content + 1),
        i -> claims.file(i) + claims.length(i) > offset);
  }
}
