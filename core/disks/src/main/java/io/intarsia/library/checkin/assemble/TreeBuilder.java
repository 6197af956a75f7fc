package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.checkin.plan.ChangedDirectory;
import io.intarsia.library.checkin.plan.ContentOfInode;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.checkin.plan.FileNotes;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.checkin.plan.Problems;
import io.intarsia.library.checkin.plan.RegionPlan.FilePlan;
import io.intarsia.library.checkin.plan.StoredLinks;
import io.intarsia.library.checkin.plan.SubvolumePlan;
import io.intarsia.library.checkin.plan.UnchangedFiles;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ListingGap;
import io.intarsia.library.manifest.ObjectSink;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the directory trees of one file system, children before parents, while another thread
 * reads ahead.
 */
final class TreeBuilder {

  /**
   * The limit for buffered entries and attributes of open directories. Real trees need a thousandth
   * of it; a malicious one could repeat the same attributes everywhere.
   */
  private static final long MAX_OPEN_BYTES = 32 << 20;

  private final ObjectSink sink;
  private final FilePlan plan;
  private final FileSystem fs;
  private final @Nullable UnchangedFiles unchanged;
  private final DiskContents contents;
  private final ContentIds ids;
  private final Problems problems = new Problems();

  /** The problems found by the read-ahead thread. */
  private final Problems unread = new Problems();

  private final Map<Long, List<byte[]>> linked = new LinkedHashMap<>();
  private final ArrayDeque<OpenDirectory> open = new ArrayDeque<>();
  private final FileNotes fileNotes = new FileNotes();
  private final SubvolumePlan subvolumes;

  /** The directories that snapshots may share, by their original inode. */
  private final Map<Long, Subtree> written = new HashMap<>();

  private long entriesRead;
  private long readableFiles;
  private long files;
  private long directories;
  private long linkedPathBytes;
  private long snapshotPathBytes;
  private boolean linksLeftOut;
  private boolean xattrsLeftOut;

  TreeBuilder(ObjectSink sink, FilePlan plan, DiskContents contents, ContentIds ids) {
    this.sink = sink;
    this.plan = plan;
    this.fs = plan.fileSystem();
    this.unchanged = plan.unchanged();
    this.files = unchanged == null ? 0 : unchanged.files();
    this.directories = unchanged == null ? 0 : unchanged.directories();
    this.contents = contents;
    this.ids = ids;
    this.subvolumes = plan.contentOf().subvolumes();
    if (unchanged != null) {
      fileNotes.addAll(unchanged.notes());
    }
  }

  FileSystemManifest build() throws IOException {
    DirectoryEntry root = buildTree();
    problems.addAll(unread);
    if (linksLeftOut) {
      problems.add(fs.type() + ": the paths of hard links are too long to index");
    }
    if (xattrsLeftOut) {
      problems.add(fs.type() + ": nested directories have too many extended attributes");
    }
    linked.values().removeIf(paths -> paths.size() < 2);
    StoredLinks stored = unchanged == null ? null : unchanged.hardLinks();
    List<Fingerprint> hardLinks =
        stored == null
            ? HardLinks.write(sink, linked.values())
            : stored.write(sink, linked.values());
    return new FileSystemManifest(
        fs.type(),
        fs.uuid(),
        fs.label(),
        fs.blockSize(),
        plan.readerVersion(),
        root,
        files,
        directories,
        notes(),
        hardLinks,
        defaultRoot(),
        null);
  }

  private byte @Nullable [] defaultRoot() throws IOException {
    try {
      return fs.defaultRoot();
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      problems.add(e);
      return null;
    }
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>(fs.notes());
    notes.addAll(fileNotes.sentences());
    return notes;
  }

  /** The gap for the files that have no readable data, or null if there are none. */
  @Nullable ListingGap absentData() {
    return fileNotes.absentFiles() == 0 ? null : new ListingGap(ListingGap.Cause.ABSENT_DATA, "");
  }

  /** The regular files that have a content, each counted once in each subvolume. */
  long fileCount() {
    if (!subvolumes.hasSubvolumes()) {
      return plan.fileCount();
    }
    long count = readableFiles + (unchanged == null ? 0 : unchanged.contents());
    for (Map.Entry<Long, List<byte[]>> file : linked.entrySet()) {
      count -= isReadable(file.getKey()) ? file.getValue().size() - 1 : 0;
    }
    return count;
  }

  private boolean isReadable(long inode) {
    return plan.contentOf().get(inode) != ContentOfInode.NONE;
  }

  /** A one-line summary of the problems, or null. */
  @Nullable String problems() {
    return problems.summary();
  }

  private DirectoryEntry buildTree() throws IOException {
    try (TreeReadAhead tree =
        TreeReadAhead.start(new TreeReader(fs, unchanged, subvolumes, unread))) {
      DirectoryEntry finished = null;
      for (List<TreeReader.@Nullable Found> steps = tree.next();
          !steps.isEmpty();
          steps = tree.next()) {
        for (TreeReader.Found step : steps) {
          finished = step == null ? leave() : enterOrAdd(step);
        }
      }
      return Objects.requireNonNull(finished);
    }
  }

  private @Nullable DirectoryEntry enterOrAdd(TreeReader.Found found) throws IOException {
    TreeReader.Found bounded = bounded(found);
    WorkCounter.LISTED_FILES.add(1);
    fileNotes.add(found.omission(), 1);
    entriesRead++;
    if (found.inode().type() == FileType.DIRECTORY) {
      directories++;
      ChangedDirectory stored =
          unchanged == null ? null : unchanged.directory(found.inode().number());
      open.push(
          new OpenDirectory(
              bounded, new DirectoryMerge(sink, stored), openBytes(), subtree(found)));
    } else {
      add(bounded);
    }
    return null;
  }

  /** The finished subtree that a directory equals, or a new one; null if nothing can equal it. */
  private @Nullable Subtree subtree(TreeReader.Found directory) {
    long number = directory.inode().number();
    if (subvolumes.isOmitted(number) || !subvolumes.hasRelatives(number)) {
      return null;
    }
    Subtree fresh = new Subtree();
    Subtree known = written.putIfAbsent(subvolumes.original(number), fresh);
    if (known == null) {
      return fresh;
    }
    // Copies within copies would let a malicious tree grow exponentially.
    if (known.fingerprint() == null || known.files() + known.directories() > entriesRead) {
      problems.add(fs.type() + ": a directory is hard-linked");
      return fresh;
    }
    files += known.files();
    directories += known.directories();
    readableFiles += known.readableFiles();
    known.addNotesTo(fileNotes);
    if (known.hasLinks()) {
      known.visitLinks(
          path(directory.name()),
          (inode, path) -> link(subvolumes.counterpart(inode, number), path));
    }
    return known;
  }

  private TreeReader.Found bounded(TreeReader.Found found) {
    if (found.xattrs().isEmpty() || openBytes() + found.heldBytes() <= MAX_OPEN_BYTES) {
      return found;
    }
    xattrsLeftOut = true;
    return found.withoutXattrs();
  }

  /** The memory used by the open directories. */
  private long openBytes() {
    OpenDirectory top = open.peek();
    return top == null ? 0 : top.bytesAround + top.found.heldBytes() + top.writer.unfinishedBytes();
  }

  /** Completes the innermost directory. */
  private DirectoryEntry leave() throws IOException {
    OpenDirectory top = open.pop();
    Fingerprint known = top.subtree == null ? null : top.subtree.fingerprint();
    DirectoryEntry finished =
        entry(top.found, known == null ? top.writer.finish() : known, ContentId.UNKNOWN);
    OpenDirectory parent = open.peek();
    if (parent != null) {
      parent.writer.add(finished);
    }
    if (top.subtree != null) {
      top.subtree.finish(finished.requireDirectory());
      if (parent != null && parent.subtree != null) {
        parent.subtree.addDirectory(top.found.name(), top.subtree);
      }
    }
    return finished;
  }

  private void add(TreeReader.Found found) throws IOException {
    Inode inode = found.inode();
    ContentId content = ContentId.UNKNOWN;
    Subtree subtree = open.element().subtree;
    if (inode.type() == FileType.FILE) {
      content = content(inode);
      files++;
      boolean isReadable = subvolumes.hasSubvolumes() && isReadable(inode.number());
      readableFiles += isReadable ? 1 : 0;
      if (subtree != null) {
        subtree.addFile(isReadable, content.absence());
      }
    }
    open.element().writer.add(entry(found, null, content));
    if (inode.links() > 1) {
      link(inode.number(), path(found.name()));
      if (subtree != null) {
        subtree.addLink(found.name(), inode.number());
      }
    }
  }

  private ContentId content(Inode inode) {
    Absence absence = plan.contentOf().absence(inode.number());
    if (absence != null) {
      fileNotes.add(absence, 1);
      return ContentId.absent(absence);
    }
    int number = plan.contentOf().get(inode.number());
    if (number == ContentOfInode.NONE) {
      return ContentId.UNKNOWN;
    }
    String failure = contents.failure(number);
    if (failure != null) {
      problems.add(failure);
    }
    return ids.get(number);
  }

  /** Returns whether the path fits. Snapshots have their own limit, and displace no live file. */
  private boolean link(long inode, byte[] path) {
    boolean isSnapshot = subvolumes.roleOf(inode).isSnapshot();
    long bytes = (isSnapshot ? snapshotPathBytes : linkedPathBytes) + path.length;
    if (!PlanLimits.allowsLinkedPaths(bytes, files)) {
      linksLeftOut = true;
      return false;
    }
    if (isSnapshot) {
      snapshotPathBytes = bytes;
    } else {
      linkedPathBytes = bytes;
    }
    linked.computeIfAbsent(inode, _ -> new ArrayList<>()).add(path);
    return true;
  }

  private static DirectoryEntry entry(
      TreeReader.Found found, @Nullable Fingerprint directory, ContentId content) {
    Inode inode = found.inode();
    return new DirectoryEntry(
        found.name(),
        inode.type(),
        inode.mode(),
        inode.uid(),
        inode.gid(),
        inode.mtimeSeconds(),
        inode.mtimeNanos(),
        found.xattrs(),
        inode.type() == FileType.FILE ? inode.size() : 0,
        content,
        directory,
        found.target(),
        inode.deviceMajor(),
        inode.deviceMinor());
  }

  private byte[] path(byte[] name) {
    int length = name.length + 1;
    for (OpenDirectory directory : open) {
      length += directory.found.name().length == 0 ? 0 : directory.found.name().length + 1;
    }
    byte[] path = new byte[length];
    int at = length - name.length;
    System.arraycopy(name, 0, path, at, name.length);
    path[--at] = '/';
    for (OpenDirectory directory : open) {
      if (directory.found.name().length > 0) {
        at -= directory.found.name().length;
        System.arraycopy(directory.found.name(), 0, path, at, directory.found.name().length);
        path[--at] = '/';
      }
    }
    return path;
  }

  /**
   * A directory some of whose entries are written.
   *
   * @param bytesAround the total for its parent directories
   */
  private record OpenDirectory(
      TreeReader.Found found, DirectoryMerge writer, long bytesAround, @Nullable Subtree subtree) {}
}
