package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Omission;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.checkin.plan.InodeMap;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.checkin.plan.Problems;
import io.intarsia.library.checkin.plan.SubvolumePlan;
import io.intarsia.library.checkin.plan.UnchangedFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Walks a file system's directories depth first in name order, without recursion. Unreadable
 * entries are skipped and counted. A RuntimeException from the file system reader is treated like
 * damage.
 */
final class TreeReader {
  private static final int MAX_DEPTH = 4096;

  /** The entries of open directories may take this much, or half of the memory if that is more. */
  private static final long MIN_NAME_BYTES = 64 << 20;

  /** Attributes of one file; Linux stores values of up to 64 KiB, and real files have few. */
  private static final int MAX_XATTR_BYTES = 1 << 20;

  /** Receives the steps; may block to throttle the reader. */
  @FunctionalInterface
  interface Visitor {
    /** Receives an entry in depth-first order; null ends the innermost directory. */
    void step(@Nullable Found step) throws IOException;
  }

  /** An entry with its inode data. The root's name is empty; only links have a target. */
  record Found(
      byte[] name,
      Inode inode,
      List<Xattr> xattrs,
      byte @Nullable [] target,
      @Nullable Omission omission) {
    /** The size of the fields that have no limit of their own. */
    int heldBytes() {
      return name.length + bytesOf(xattrs) + (target == null ? 0 : target.length);
    }

    Found withoutXattrs() {
      return new Found(name, inode, List.of(), target, omission);
    }
  }

  private record Child(byte[] name, long number) {}

  /** A directory that is partly visited. */
  private record OpenDirectory(Iterator<Child> children, long nameBytes) {}

  private final FileSystem fs;
  private final @Nullable UnchangedFiles unchanged;
  private final Problems problems;
  private final SubvolumePlan subvolumes;
  private final InodeMap originals = new InodeMap();
  private final InodeMap visited = new InodeMap();
  private final ArrayDeque<OpenDirectory> open = new ArrayDeque<>();
  private long nameBytes;

  /**
   * Skips the {@code unchanged} entries, if any, and those of directories that equal earlier ones.
   */
  TreeReader(
      FileSystem fs,
      @Nullable UnchangedFiles unchanged,
      SubvolumePlan subvolumes,
      Problems problems) {
    this.subvolumes = subvolumes;
    this.fs = fs;
    this.unchanged = unchanged;
    this.problems = problems;
  }

  void read(Visitor visitor) throws IOException {
    Inode root = fs.root();
    visited.putIfAbsent(root.number(), 0);
    enter(found(new byte[0], root), visitor);
    while (!open.isEmpty()) {
      OpenDirectory top = open.element();
      if (top.children.hasNext()) {
        child(top.children.next(), visitor);
      } else {
        nameBytes -= open.pop().nameBytes;
        visitor.step(null);
      }
    }
  }

  private void child(Child child, Visitor visitor) throws IOException {
    Found found;
    try {
      found = found(child.name, fs.inode(child.number));
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      problems.add(e);
      return;
    }
    if (found.inode.type() != FileType.DIRECTORY) {
      visitor.step(found);
    } else if (open.size() < MAX_DEPTH && visited.putIfAbsent(found.inode.number(), 0)) {
      enter(found, visitor);
    } else {
      problems.add(
          fs.type() + ": a directory is hard-linked or over " + MAX_DEPTH + " levels deep");
    }
  }

  private void enter(Found directory, Visitor visitor) throws IOException {
    visitor.step(directory);
    long before = nameBytes;
    long number = directory.inode.number();
    boolean isSkipped =
        subvolumes.isOmitted(number)
            || (subvolumes.hasRelatives(number)
                && !originals.putIfAbsent(subvolumes.original(number), 0));
    Iterator<Child> children =
        (isSkipped ? List.<Child>of() : children(directory.inode)).iterator();
    open.push(new OpenDirectory(children, nameBytes - before));
  }

  private void hold(byte[] name) throws MalformedException {
    long bytes = PlanLimits.entryBytes(name);
    if (nameBytes + bytes > MIN_NAME_BYTES && nameBytes + bytes > Budget.capacity() / 2) {
      throw new MalformedException(fs.type(), "too many directory entries to index");
    }
    nameBytes += bytes;
  }

  private List<Child> children(Inode directory) throws IOException {
    List<Child> children = new ArrayList<>();
    try {
      UnchangedFiles.list(
          unchanged,
          fs,
          directory,
          (name, number) -> {
            hold(name);
            children.add(new Child(name, number));
          });
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      problems.add(e);
    }
    children.sort((a, b) -> Arrays.compareUnsigned(a.name, b.name));
    List<Child> distinct = new ArrayList<>(children.size());
    for (Child child : children) {
      if (distinct.isEmpty() || !Arrays.equals(distinct.getLast().name, child.name)) {
        distinct.add(child);
      } else {
        problems.add(fs.type() + ": a directory has duplicate entries");
      }
    }
    return distinct;
  }

  private Found found(byte[] name, Inode inode) throws IOException {
    byte[] target = inode.type() == FileType.SYMLINK ? fs.linkTarget(inode) : null;
    return new Found(name, inode, xattrs(inode), target, omission(inode));
  }

  private @Nullable Omission omission(Inode inode) throws IOException {
    try {
      return fs.omission(inode);
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      return null; // reading the attributes has met the same problem
    }
  }

  private List<Xattr> xattrs(Inode inode) throws IOException {
    try {
      List<Xattr> xattrs = fs.xattrs(inode);
      if (bytesOf(xattrs) <= MAX_XATTR_BYTES) {
        return xattrs;
      }
      problems.add(fs.type() + ": a file has more than a megabyte of extended attributes");
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      problems.add(e);
    }
    return List.of();
  }

  private static int bytesOf(List<Xattr> xattrs) {
    int bytes = 0;
    for (Xattr xattr : xattrs) {
      bytes += xattr.name().length + xattr.value().length;
    }
    return bytes;
  }
}
