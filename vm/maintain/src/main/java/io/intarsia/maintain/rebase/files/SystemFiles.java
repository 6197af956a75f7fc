package io.intarsia.maintain.rebase.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.disk.BindMount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stored system's files by absolute path, one character per byte; the root's path is empty. */
public final class SystemFiles {
  public static final int MAX_DEPTH = 1000;

  /** Far larger than any real package database. */
  private static final int MAX_BYTES = 256 << 20;

  private static final int MAX_LINKS = 40;

  private final FileTree tree;

  /** The other file systems, by mount point. */
  private final Map<String, Mounted> mounted = new TreeMap<>();

  /** For each second path of a bound directory, the path at which its files are shown. */
  private final Map<String, String> aliases = new HashMap<>();

  private final Map<String, Map<String, TreeEntry>> listings = new HashMap<>();
  private final Map<String, String> resolvedDirectories = new HashMap<>();
  private final Map<ContentId, byte[]> rewritten = new HashMap<>();
  private EntryTranslation translation = EntryTranslation.NONE;

  private record Mounted(FileTree tree, TreeEntry directory) {}

  public SystemFiles(FileTree tree) {
    this.tree = tree;
  }

  public FileTree tree() {
    return tree;
  }

  /** Adds a file system at a mount point. Nothing below it may have been read yet. */
  public void mount(String directory, FileTree files) {
    mounted.put(normalize(directory), new Mounted(files, files.root()));
    forgetPaths();
  }

  /**
   * Adds a bind mount, if both directories exist. So that no file is merged twice, its {@linkplain
   * BindMount#alias alias} appears empty, and resolves like a link to the other path.
   */
  public void bind(BindMount written) throws IOException {
    BindMount bind = new BindMount(resolve(written.source()), resolve(written.target()));
    TreeEntry source = find(bind.source());
    if (source == null
        || source.type() != FileType.DIRECTORY
        || !isDirectory(bind.target())
        || bind.target().isEmpty()
        || bind.source().equals(bind.target())) {
      return;
    }
    if (bind.belongsAtTarget()) {
      mounted.put(bind.target(), new Mounted(treeOf(bind.source()), source));
    }
    if (bind.hasAlias()) {
      aliases.put(bind.alias(), bind.home());
    }
    forgetPaths();
  }

  private void forgetPaths() {
    listings.clear();
    resolvedDirectories.clear();
  }

  /** Shows all entries translated. No file may have been rewritten yet. */
  public void translate(EntryTranslation entries) {
    translation = entries;
    listings.clear();
  }

  /** Shows a regular file with other content. */
  public void rewrite(String path, byte[] content, ContentId id) throws IOException {
    int slash = path.lastIndexOf('/');
    rewritten.put(id, content);
    children(path.substring(0, slash))
        .computeIfPresent(
            path.substring(slash + 1),
            (_, file) -> file.with(file.stored().withData(content.length, id, null)));
  }

  /** The content of a file that is not in the store as it is shown; null for any other entry. */
  public byte @Nullable [] rewritten(DirectoryEntry file) {
    return file.type() == FileType.FILE ? rewritten.get(file.content()) : null;
  }

  public boolean isMountPoint(String path) {
    return mounted.containsKey(path);
  }

  public boolean isDirectory(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry != null && entry.type() == FileType.DIRECTORY;
  }

  /** Whether everything below a directory is on one file system. */
  public boolean hasNoMountsBelow(String parentPath) {
    return Stream.concat(mounted.keySet().stream(), aliases.keySet().stream())
        .noneMatch(each -> each.startsWith(parentPath + "/"));
  }

  private FileTree treeOf(String path) {
    FileTree found = tree;
    for (Map.Entry<String, Mounted> each : mounted.entrySet()) {
      if (path.equals(each.getKey()) || path.startsWith(each.getKey() + "/")) {
        found = each.getValue().tree; // the deepest comes last
      }
    }
    return found;
  }

  /** Identifies a hard-linked file. */
  public record LinkedFile(FileTree tree, long number) {}

  /** Returns null unless the path is a hard link. */
  public @Nullable LinkedFile linked(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null || entry.type() == FileType.DIRECTORY || entry.links() < 2
        ? null
        : new LinkedFile(treeOf(path), entry.number());
  }

  /** The entry at exactly this path, or null; symbolic links are not followed. */
  public @Nullable TreeEntry find(String path) throws IOException {
    if (path.isEmpty()) {
      return tree.root();
    }
    int slash = path.lastIndexOf('/');
    return children(path.substring(0, slash)).get(path.substring(slash + 1));
  }

  /** The stored form of the entry at a path, or null. */
  public @Nullable DirectoryEntry stored(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null ? null : entry.stored();
  }

  /** The entries of a directory by name; empty if it does not exist. */
  public Map<String, TreeEntry> children(String parentPath) throws IOException {
    Map<String, TreeEntry> cached = listings.get(parentPath);
    if (cached != null) {
      return cached;
    }
    Map<String, TreeEntry> children = new TreeMap<>();
    TreeEntry entry = find(parentPath);
    if (entry != null && entry.type() == FileType.DIRECTORY && !aliases.containsKey(parentPath)) {
      treeOf(parentPath)
          .directory(entry)
          .list(
              0,
              child -> {
                children.put(translation.names().apply(text(child.name())), child);
                return true;
              });
    }
    mounted.forEach((directory, mount) -> {
      if (directory.lastIndexOf('/') == parentPath.length() && directory.startsWith(parentPath)) {
        children.put(directory.substring(parentPath.length() + 1), mount.directory);
      }
    });
    children.replaceAll((_, child) -> child.with(translation.apply(parentPath, child.stored())));
    listings.put(parentPath, children);
    return children;
  }

  /** Resolves all symbolic links. */
  public String resolve(String path) throws IOException {
    return resolveDirectory(normalize(path), 0);
  }

  /** Resolves symbolic links in all but the last component. */
  public String resolveParent(String path) throws IOException {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? path : resolveDirectory(path.substring(0, slash), 0) + path.substring(slash);
  }

  private String resolveDirectory(String parentPath, int links) throws IOException {
    String cached = resolvedDirectories.get(parentPath);
    if (cached != null || parentPath.isEmpty()) {
      return cached == null ? "" : cached;
    }
    int slash = parentPath.lastIndexOf('/');
    String parent = resolveDirectory(parentPath.substring(0, slash), links);
    String real = parent + parentPath.substring(slash);
    TreeEntry entry = find(real);
    byte[] target = entry == null ? null : entry.target();
    if (target != null && links < MAX_LINKS) {
      String text = text(target);
      real =
          resolveDirectory(normalize(text.startsWith("/") ? text : parent + "/" + text), links + 1);
    } else if (aliases.containsKey(real) && links < MAX_LINKS) {
      real = resolveDirectory(aliases.get(real), links + 1);
    }
    resolvedDirectories.put(parentPath, real);
    return real;
  }

  /** Removes empty and {@code .} components, and resolves {@code ..}. */
  public static String normalize(String path) {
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

  /** The content of a regular file, one character per byte; empty if there is no such file. */
  public String read(String path) throws IOException {
    TreeEntry entry = find(path);
    return entry == null || entry.type() != FileType.FILE ? "" : text(bytes(path, entry));
  }

  /** Announces the files that are read next, in this order. */
  public void prefetch(Collection<String> paths) throws IOException {
    List<DirectoryEntry> entries = new ArrayList<>();
    for (String path : paths) {
      DirectoryEntry entry = stored(path);
      if (entry != null && rewritten(entry) == null) {
        entries.add(entry);
      }
    }
    tree.prefetch(entries);
  }

  /** The bytes of a regular file. */
  public ByteSource open(String path, TreeEntry file) throws IOException {
    byte[] content = rewritten(file.stored());
    return content == null ? treeOf(path).open(file) : new MemorySource(path, content);
  }

  /** Writes the content of a regular file to a stream. */
  public void copy(String path, TreeEntry file, OutputStream out) throws IOException {
    byte[] bytes = new byte[(int) Math.min(file.size(), 1 << 20)];
    try (ByteSource source = open(path, file)) {
      for (long at = 0; at < file.size(); at += bytes.length) {
        int length = (int) Math.min(bytes.length, file.size() - at);
        source.read(at, bytes, 0, length);
        out.write(bytes, 0, length);
      }
    }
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

  public static boolean isSameBelow(String path, SystemFiles a, SystemFiles b, int depth)
      throws IOException {
    if (depth > MAX_DEPTH || !EntryDifference.equalsIgnoringTimes(a.stored(path), b.stored(path))) {
      return false;
    }
    Set<String> names = new TreeSet<>(a.children(path).keySet());
    names.addAll(b.children(path).keySet());
    for (String name : names) {
      if (!isSameBelow(path + "/" + name, a, b, depth + 1)) {
        return false;
      }
    }
    return true;
  }

  public static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
