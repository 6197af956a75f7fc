package io.intarsia.maintain.rebase;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A stored system's files by absolute path, one character per byte; the root's path is empty. */
final class SystemFiles {
  /** Databases of packages have some megabytes. */
  private static final int MAX_BYTES = 256 << 20;

  private static final int MAX_LINKS = 40;

  private final FileTree tree;

  /** Other file systems by the directories in which the system has them. */
  private final Map<String, FileTree> mounted = new TreeMap<>();

  private final Map<String, Map<String, TreeEntry>> folders = new HashMap<>();
  private final Map<String, String> realFolders = new HashMap<>();

  SystemFiles(FileTree tree) {
    this.tree = tree;
  }

  FileTree tree() {
    return tree;
  }

  /** Adds what the system mounts in a directory. Nothing below it may have been read before. */
  void mount(String directory, FileTree files) {
    mounted.put(normal(directory), files);
    folders.clear();
  }

  /** Whether all below a directory is of one file system. */
  boolean isWhole(String folder) {
    return mounted.keySet().stream().noneMatch(each -> each.startsWith(folder + "/"));
  }

  private FileTree treeOf(String path) {
    FileTree found = tree;
    for (Map.Entry<String, FileTree> each : mounted.entrySet()) {
      if (path.equals(each.getKey()) || path.startsWith(each.getKey() + "/")) {
        found = each.getValue(); // the deepest comes last
      }
    }
    return found;
  }

  /** Identifies a hard-linked file. */
  record LinkedFile(FileTree tree, long number) {}

  /** Returns null unless the path is a hard link. */
  @Nullable LinkedFile linked(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null || entry.type() == FileType.DIRECTORY || entry.links() < 2
        ? null
        : new LinkedFile(treeOf(path), entry.number());
  }

  /** The entry at exactly this path, or null; symbolic links are not followed. */
  @Nullable TreeEntry find(String path) throws IOException {
    if (path.isEmpty()) {
      return tree.root();
    }
    int slash = path.lastIndexOf('/');
    return children(path.substring(0, slash)).get(path.substring(slash + 1));
  }

  /** The stored form of the entry at a path, or null. */
  @Nullable DirectoryEntry stored(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null ? null : entry.stored();
  }

  /** The entries of a directory by name; empty if it does not exist. */
  Map<String, TreeEntry> children(String folder) throws IOException {
    Map<String, TreeEntry> known = folders.get(folder);
    if (known != null) {
      return known;
    }
    Map<String, TreeEntry> children = new TreeMap<>();
    TreeEntry entry = find(folder);
    if (entry != null && entry.type() == FileType.DIRECTORY) {
      treeOf(folder)
          .directory(entry)
          .list(
              0,
              child -> {
                children.put(text(child.name()), child);
                return true;
              });
    }
    mounted.forEach((directory, files) -> {
      if (directory.lastIndexOf('/') == folder.length() && directory.startsWith(folder)) {
        children.replace(directory.substring(folder.length() + 1), files.root());
      }
    });
    folders.put(folder, children);
    return children;
  }

  /** Resolves symbolic links in all but the last component. */
  String real(String path) throws IOException {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? path : realFolder(path.substring(0, slash), 0) + path.substring(slash);
  }

  private String realFolder(String folder, int links) throws IOException {
    String known = realFolders.get(folder);
    if (known != null || folder.isEmpty()) {
      return known == null ? "" : known;
    }
    int slash = folder.lastIndexOf('/');
    String parent = realFolder(folder.substring(0, slash), links);
    String real = parent + folder.substring(slash);
    TreeEntry entry = find(real);
    byte[] target = entry == null ? null : entry.target();
    if (target != null && links < MAX_LINKS) {
      String text = text(target);
      real = realFolder(normal(text.startsWith("/") ? text : parent + "/" + text), links + 1);
    }
    realFolders.put(folder, real);
    return real;
  }

  /** Without empty names and dots. */
  static String normal(String path) {
    StringBuilder normal = new StringBuilder(path.length());
    for (String name : path.split("/", -1)) {
      if (name.equals("..")) {
        normal.setLength(Math.max(0, normal.lastIndexOf("/")));
      } else if (!name.isEmpty() && !name.equals(".")) {
        normal.append('/').append(name);
      }
    }
    return normal.toString();
  }

  /** The text of a regular file, each byte a character; empty where there is none. */
  String read(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null || entry.type() != FileType.FILE ? "" : text(bytes(path, entry));
  }

  /** The bytes of a regular file. */
  ByteSource open(String path, TreeEntry file) throws IOException {
    return treeOf(path).open(file);
  }

  private byte[] bytes(String path, TreeEntry file) throws IOException {
    if (file.size() > MAX_BYTES) {
      throw new LibraryException(
          "'" + path + "' is too large to merge; the limit is " + (MAX_BYTES >> 20) + " MiB");
    }
    byte[] bytes = new byte[(int) file.size()];
    try (ByteSource source = open(path, file)) {
      source.read(0, bytes, 0, bytes.length);
    }
    return bytes;
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
