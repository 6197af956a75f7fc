package io.intarsia.library.view;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Lists stored trees. */
public final class FileLister {
  private final ObjectSource objects;
  private final @Nullable ContentDigests digests;

  public FileLister(ObjectSource objects) {
    this(objects, null);
  }

  /** Also lists the SHA-256 of files for which it was computed after their check-in. */
  public FileLister(ObjectSource objects, @Nullable ContentDigests digests) {
    this.objects = objects;
    this.digests = digests;
  }

  /**
   * Visits what a path leads to, and for a directory what is in it; recursively, all that is below,
   * each directory before its entries.
   */
  public void list(MountedPath start, boolean recursive, FileVisitor visitor) throws IOException {
    visitor.file(describe(start.shown(), start.entry(), start.problem()));
    ArrayDeque<Subdirectories> stack = new ArrayDeque<>();
    if (start.entry().type() == FileType.DIRECTORY) {
      stack.push(listEntries(start, visitor));
    }
    while (recursive && !stack.isEmpty()) {
      MountedPath next = stack.element().next();
      if (next == null) {
        stack.pop();
      } else {
        stack.push(listEntries(next, visitor));
      }
    }
  }

  private Subdirectories listEntries(MountedPath directory, FileVisitor visitor)
      throws IOException {
    Subdirectories below = new Subdirectories(objects, directory);
    DirectoryObject.read(
        objects,
        directory.entry().requireDirectory(),
        entry -> {
          MountedPath child = directory.child(entry);
          visitor.file(describe(child.shown(), child.entry(), child.ownProblem()));
          if (entry.type() == FileType.DIRECTORY) {
            below.add(entry);
          }
        });
    return below;
  }

  /** The line of a listing for one entry. */
  public ListedFile describe(byte[] path, DirectoryEntry entry) throws IOException {
    return describe(path, entry, null);
  }

  private ListedFile describe(byte[] path, DirectoryEntry entry, @Nullable String mountProblem)
      throws IOException {
    byte[] target = entry.target();
    return new ListedFile(
        path,
        entry.type(),
        entry.mode(),
        entry.uid(),
        entry.gid(),
        target == null ? entry.size() : target.length,
        entry.mtimeSeconds(),
        entry.mtimeNanos(),
        entry.type() == FileType.FILE ? sha256(entry.content()) : null,
        target,
        entry.deviceMajor(),
        entry.deviceMinor(),
        absence(entry),
        mountProblem);
  }

  private static @Nullable Absence absence(DirectoryEntry entry) {
    byte[] target = entry.target();
    return target != null && target.length == 0 ? Absence.ENCRYPTED : entry.content().absence();
  }

  /** The SHA-256 of a content in hexadecimal, or null when it is not known. */
  public @Nullable String sha256(ContentId content) throws IOException {
    String known = content.knownSha256();
    if (known != null || content.kind() != ContentId.Kind.LIST) {
      return known;
    }
    byte[] sha256 = ContentList.open(objects, content.requireFingerprint()).sha256();
    if (sha256 != null) {
      return HexFormat.of().formatHex(sha256);
    }
    return digests == null ? null : digests.cached(content);
  }
}
