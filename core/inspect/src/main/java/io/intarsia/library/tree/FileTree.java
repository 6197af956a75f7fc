package io.intarsia.library.tree;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.extract.ExtractFiles;
import io.intarsia.library.extract.TreePatch;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Random access to the files of a stored file system. Thread-safe. */
public final class FileTree {
  private final StoredVersion version;
  private final StoredFileSystems.Named place;
  private final ChunkReader reader;
  private final TreeCache cache;
  private final TreeEntry root;

  /** The last SHA-256 computed: an extended attribute is read twice, first for its length. */
  private final RecentlyUsed<ContentId, String> computed = new RecentlyUsed<>(1);

  /** The directories mounted over others, keyed by the number of the mount point. */
  private final Map<Long, TreeEntry> mounts = new HashMap<>();

  /**
   * @param top the root directory of this tree
   * @param mounted the directories mounted below it, keyed by path with one character per byte
   */
  FileTree(
      StoredVersion version,
      StoredFileSystems.Named place,
      TreePath top,
      Map<String, TreePath> mounted) {
    this.version = version;
    this.place = place;
    this.reader = version.reader();
    this.cache = version.trees().cache();
    this.root = entryOf(top);
    List<Map.Entry<String, TreePath>> points = new ArrayList<>(mounted.entrySet());
    points.sort(Comparator.comparingInt(point -> point.getKey().length()));
    for (Map.Entry<String, TreePath> point : points) {
      long number = root.number();
      for (byte[] name : EntryNames.split(point.getKey().getBytes(StandardCharsets.ISO_8859_1))) {
        TreeEntry around = mounts.get(number);
        number = PathNumber.child(around == null ? number : around.number(), name);
      }
      mounts.put(number, entryOf(point.getValue()));
    }
  }

  /** The entry at a path of the same file system, as a directory or file to open. */
  public static TreeEntry entryOf(TreePath path) {
    return new TreeEntry(new byte[0], path.entry(), 0, PathNumber.of(path.path()), 1);
  }

  /** The directory that holds all others. */
  public TreeEntry root() {
    return root;
  }

  /** Opens a directory; nothing is read yet. */
  public TreeDirectory directory(TreeEntry entry) {
    return new TreeDirectory(this, entry.stored().requireDirectory(), entry.number());
  }

  /**
   * Opens a regular file.
   *
   * @throws io.intarsia.library.error.LibraryException when its file system could not give its
   *     bytes
   */
  public ByteSource open(TreeEntry file) throws IOException {
    Closeable use = version.keep();
    try {
      String description = version.name() + " > " + place.partition();
      return new StoredFile(
          description, version.trees().reader(), use, cache, file.stored().content(), file.size());
    } catch (IOException | RuntimeException | Error e) {
      use.close();
      throw e;
    }
  }

  /**
   * Announces the files that are read next, from this or another open tree, which saves requests to
   * a server.
   */
  public void prefetch(List<DirectoryEntry> files) throws IOException {
    version.trees().prefetch(files.stream().map(DirectoryEntry::content).toList());
  }

  /**
   * Starts patching host files with files from this tree or others in the same library.
   *
   * @param directory the host directory that corresponds to the root
   */
  public TreePatch patch(Path directory, Progress progress) throws IOException {
    return ExtractFiles.patch(reader, directory, progress);
  }

  /** The hexadecimal SHA-256 of a regular file; null if it is unknown and too slow to compute. */
  public @Nullable String sha256(TreeEntry file) throws IOException {
    if (file.type() != FileType.FILE) {
      return null;
    }
    ContentId content = file.stored().content();
    String known = new FileLister(reader::readObject).sha256(content);
    if (known != null || content.kind() != ContentId.Kind.LIST) {
      return known;
    }
    String cached = version.trees().cachedSha256(content).orElse(null);
    if (cached != null || file.size() > ContentDigests.QUICK_BYTES) {
      return cached;
    }
    return computed.get(
        content, () -> HexFormat.of().formatHex(ContentDigests.sha256(reader, content)));
  }

  TreeCache.Part part(Fingerprint directory) throws IOException {
    return cache.directory(reader::readObject, directory);
  }

  /**
   * @param path number of the entry's path
   */
  TreeEntry entry(DirectoryEntry entry, int position, long path) throws IOException {
    if (entry.type() != FileType.DIRECTORY) {
      LinkedPaths links = cache.links(reader::readObject, place.fileSystem().hardLinks());
      return new TreeEntry(entry.name(), entry, position, links.file(path), links.links(path));
    }
    TreeEntry mounted = mounts.get(path);
    return mounted == null
        ? new TreeEntry(entry.name(), entry, position, path, 1)
        : new TreeEntry(entry.name(), mounted.stored(), position, mounted.number(), 1);
  }
}
