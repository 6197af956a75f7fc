package io.intarsia.maintain.agent;

import static io.intarsia.maintain.agent.SystemCallException.EEXIST;
import static io.intarsia.maintain.agent.SystemCallException.ELOOP;
import static io.intarsia.maintain.agent.SystemCallException.ENAMETOOLONG;
import static io.intarsia.maintain.agent.SystemCallException.ENOENT;
import static io.intarsia.maintain.agent.SystemCallException.ENOTDIR;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of an opened image. The agent works in a chroot, so symbolic links resolve as they do
 * in the guest. Paths are absolute, and they and texts are {@link RawText}. Unless stated, a link
 * at the end of a path is not followed.
 */
public final class ImageFiles {
  static final int MAX_PATH_BYTES = 64 << 10;

  private static final int MAX_SEARCHED_DIRECTORIES = 100;

  private final Agent agent;
  private final String root;

  /** The {@code type} is as in {@link FileStatus}, or 0 for a special file. */
  public record Entry(String name, long inode, int type) {}

  ImageFiles(Agent agent, String root) {
    this.agent = agent;
    this.root = root;
  }

  /** Throws {@link SystemCallException} if the call fails. */
  public Reply call(Call call, Object... arguments) throws IOException {
    return agent.call(root, call, arguments);
  }

  /** Null if there is no such file. */
  public @Nullable FileStatus status(String path) throws IOException {
    return status(path, false);
  }

  /** Like {@link #status}, but follows a link at the end. */
  public @Nullable FileStatus target(String path) throws IOException {
    return status(path, true);
  }

  private @Nullable FileStatus status(String path, boolean follows) throws IOException {
    try {
      return path.indexOf(0) >= 0 ? null : FileStatus.read(call(Call.STAT, path, follows));
    } catch (SystemCallException e) {
      if (e.is(ENOENT, ENOTDIR, ELOOP, ENAMETOOLONG)) {
        return null;
      }
      throw e;
    }
  }

  public boolean exists(String path) throws IOException {
    return status(path) != null;
  }

  public boolean isFile(String path) throws IOException {
    return type(status(path)) == FileStatus.FILE;
  }

  public boolean isDirectory(String path) throws IOException {
    return type(status(path)) == FileStatus.DIRECTORY;
  }

  /** The {@link FileStatus#type} of what a path leads to, also through a link; 0 for nothing. */
  public int targetType(String path) throws IOException {
    return type(target(path));
  }

  private static int type(@Nullable FileStatus status) {
    return status == null ? 0 : status.type();
  }

  /** The same path without links, also at its end. */
  public String resolve(String path) throws IOException {
    String resolved = call(Call.REALPATH, path).path();
    Reply.require(resolved.startsWith("/") && !(resolved + "/").contains("/../"));
    return resolved;
  }

  /** Sorted by name; empty unless the path is a directory, or a link to one. */
  public List<Entry> list(String path) throws IOException {
    List<Entry> entries = new ArrayList<>();
    if (targetType(path) == FileStatus.DIRECTORY) {
      for (Reply reply = call(Call.LIST, path); reply.hasMore(); ) {
        String name = reply.path();
        Reply.require(!name.contains("/") && !name.equals(".") && !name.equals(".."));
        entries.add(new Entry(name, reply.number(), reply.number(FileStatus.TYPE_BITS)));
      }
    }
    entries.sort(Comparator.comparing(Entry::name));
    return entries;
  }

  /** Any regular file near the top of a directory, which is empty for the root; null if none. */
  public @Nullable String firstFileBelow(String directory) throws IOException {
    List<String> directories = new ArrayList<>(List.of(directory));
    for (int i = 0; i < directories.size(); i++) {
      for (Entry entry : list(directories.get(i) + "/")) {
        String path = directories.get(i) + "/" + entry.name;
        if (entry.type == FileStatus.FILE) {
          return path;
        } else if (entry.type == FileStatus.DIRECTORY
            && directories.size() < MAX_SEARCHED_DIRECTORIES) {
          directories.add(path);
        }
      }
    }
    return null;
  }

  /** The {@code flags} are those of {@link ImageFile}; {@code mode} is for a new file. */
  public ImageFile open(String path, int flags, int mode) throws IOException {
    return new ImageFile(this, path, call(Call.OPEN, path, flags, mode).number(Integer.MAX_VALUE));
  }

  public ImageFile open(String path) throws IOException {
    return open(path, ImageFile.READ, 0);
  }

  /** The content of a regular file; null if there is none, or it is too large. */
  public @Nullable String read(String path, int maxBytes) throws IOException {
    FileStatus status = status(path);
    if (status == null || !status.isFile() || status.size() > maxBytes) {
      return null;
    }
    try (ImageFile file = open(path)) {
      return RawText.of(file.read(0, (int) status.size()));
    }
  }

  /** Rewrites a file in place, which keeps its owner, mode and label. A new one gets the mode. */
  public void write(String path, String text, int mode) throws IOException {
    try (ImageFile file =
        open(path, ImageFile.WRITE | ImageFile.CREATE | ImageFile.TRUNCATE, mode)) {
      file.write(0, RawText.bytes(text), 0, text.length());
    }
  }

  /** Deletes anything but a directory. A missing file is not an error. */
  public void delete(String path) throws IOException {
    attempt(new int[] {ENOENT}, Call.UNLINK, path);
  }

  public void rename(String from, String to) throws IOException {
    try {
      call(Call.RENAME, from, to, 0);
    } catch (SystemCallException e) {
      throw e.about(to);
    }
  }

  /** Creates a directory and its parents, as far as they are missing. */
  public void createDirectories(String path, int mode) throws IOException {
    if (!path.isEmpty() && !exists(path)) {
      createDirectories(parent(path), mode);
      attempt(new int[] {EEXIST}, Call.MKDIR, path, mode);
    }
  }

  public void setModified(String path, FileStatus.Time time) throws IOException {
    call(Call.UTIMES, path, time.seconds(), time.nanos(), time.seconds(), time.nanos());
  }

  /** Makes a call, and returns false if it fails with one of the expected errors. */
  public boolean attempt(int[] expected, Call call, Object... arguments) throws IOException {
    try {
      call(call, arguments);
      return true;
    } catch (SystemCallException e) {
      if (e.is(expected)) {
        return false;
      }
      throw e;
    }
  }

  /** Empty for a file in the root directory. */
  public static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }
}
