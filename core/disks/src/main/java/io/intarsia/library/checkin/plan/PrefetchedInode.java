package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.work.Futures;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The data of an inode, read by a different thread than the one that makes the claims. */
final class PrefetchedInode {
  /** To bound memory, a file with more extents is read again by the claiming thread. */
  private static final int MAX_EXTENTS = 64;

  private final Entry entry;
  private final List<Extent> extents = new ArrayList<>(1);
  private @Nullable Inode inode;
  private boolean manyExtents;
  private @Nullable Exception problem;

  record Entry(Directory directory, byte[] name, long number) {}

  /** Aborts the listing of extents. */
  private static final class TooManyExtentsException extends IOException {}

  private PrefetchedInode(Entry entry) {
    this.entry = entry;
  }

  /** Reads an inode and the extents of a regular file. Errors are deferred to the accessors. */
  static PrefetchedInode read(FileSystem fs, Entry entry) {
    PrefetchedInode read = new PrefetchedInode(entry);
    try {
      Inode inode = fs.inode(entry.number());
      read.inode = inode;
      if (inode.type() == FileType.FILE) {
        fs.extents(inode, read::add);
      }
    } catch (TooManyExtentsException e) {
      read.manyExtents = true;
    } catch (IOException | RuntimeException e) {
      read.problem = e;
    }
    return read;
  }

  /** Starts to load a directory, which will soon be listed. */
  void prefetch(FileSystem fs, Executor threads) {
    Inode known = inode;
    if (known != null && known.type() == FileType.DIRECTORY) {
      threads.execute(() -> fs.prefetch(known));
    }
  }

  private void add(Extent extent) throws TooManyExtentsException {
    if (extents.size() == MAX_EXTENTS) {
      throw new TooManyExtentsException();
    }
    extents.add(extent);
  }

  Entry entry() {
    return entry;
  }

  /** The inode; rethrows any failure to read it. */
  Inode inode() throws IOException {
    Inode known = inode;
    if (known == null) {
      Futures.rethrow(problem);
      throw new IllegalStateException("no inode was read");
    }
    return known;
  }

  /** Visits the extents that were read, and then rethrows any failure. */
  void extents(FileSystem fs, FileSystem.ExtentVisitor visitor) throws IOException {
    if (manyExtents) {
      fs.extents(inode(), visitor);
      return;
    }
    for (Extent extent : extents) {
      visitor.extent(extent);
    }
    Futures.rethrow(problem);
  }
}
