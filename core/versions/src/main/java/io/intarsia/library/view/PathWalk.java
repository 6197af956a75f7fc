package io.intarsia.library.view;

import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryLookup;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves paths in a stored tree. Symbolic links are resolved inside the tree, as in a chroot.
 *
 * @param start where paths begin
 * @param root where absolute targets of links begin, and paths too if it is {@code start}
 */
public record PathWalk(DirectoryLookup directories, MountedPath start, MountedPath root) {
  private static final int MAX_LINKS = 40;
  private static final int MAX_NAMES = 1 << 16;

  public PathWalk(ObjectSource objects, MountedPath start, MountedPath root) {
    this(new DirectoryLookup(objects), start, root);
  }

  /**
   * Follows a path from the root of one file system, without its mounts.
   *
   * @return null when nothing is there
   */
  public static @Nullable TreePath findIn(
      ObjectSource objects, FileSystemManifest fs, byte[] path, boolean followLast)
      throws IOException {
    MountedPath top = MountedPath.top(fs);
    MountedPath found = new PathWalk(objects, top, top).find(path, followLast);
    return found == null ? null : found.path();
  }

  /**
   * Resolves a path.
   *
   * @param followLast whether to follow a final symbolic link; always done if the path ends in a
   *     slash
   * @return null if it does not exist
   * @throws LibraryException if the links form a loop
   */
  public @Nullable MountedPath find(byte[] path, boolean followLast) throws IOException {
    return walk(path, followLast).found;
  }

  /** The mount problem that may explain why a path does not exist, or null. */
  public @Nullable String whyMissing(byte[] path) throws IOException {
    return walk(path, true).problem;
  }

  private record Result(@Nullable MountedPath found, @Nullable String problem) {}

  private Result walk(byte[] path, boolean followLast) throws IOException {
    ArrayDeque<byte[]> todo = new ArrayDeque<>(EntryNames.split(path));
    boolean follow = followLast || (path.length > 0 && path[path.length - 1] == '/');
    List<MountedPath> stack = new ArrayList<>();
    stack.add(start);
    int links = 0;
    while (!todo.isEmpty()) {
      byte[] name = todo.pop();
      MountedPath here = stack.getLast();
      if (here.entry().type() != FileType.DIRECTORY) {
        return new Result(null, null);
      }
      if (EntryNames.isDots(name)) {
        if (name.length == 2 && stack.size() > 1) {
          stack.removeLast();
        }
        continue;
      }
      DirectoryEntry entry = child(here, name);
      if (entry == null) {
        return new Result(null, here.problemOfMissing(name));
      }
      MountedPath next = here.child(entry);
      byte[] target = next.entry().target();
      if (target == null || (!follow && todo.isEmpty())) {
        stack.add(next);
        continue;
      }
      if (target.length == 0) {
        return new Result(null, null);
      }
      if (++links > MAX_LINKS || todo.size() > MAX_NAMES) {
        throw new LibraryException(
            "too many symbolic links in the path; the limit is " + MAX_LINKS);
      }
      if (target[0] == '/') {
        stack.clear();
        stack.add(root);
      }
      EntryNames.split(target).reversed().forEach(todo::push);
    }
    return new Result(stack.getLast(), null);
  }

  /** The entry with this name, or else a case-insensitive match where the file system allows it. */
  private @Nullable DirectoryEntry child(MountedPath directory, byte[] name) throws IOException {
    Fingerprint object = directory.entry().requireDirectory();
    DirectoryEntry found = directories.find(object, name);
    if (found != null || !directory.ignoresCase()) {
      return found;
    }
    // Comparing by code unit matches the Windows tables for nearly all letters.
    String otherCase = text(name);
    DirectoryCursor entries = new DirectoryCursor(directories.objects(), object);
    do {
      found = entries.next();
    } while (found != null && !otherCase.equalsIgnoreCase(text(found.name())));
    return found;
  }

  private static String text(byte[] name) {
    return new String(name, StandardCharsets.UTF_8);
  }
}
