package io.intarsia.library.guest;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored file system as a boot loader sees it. Each file is read once. Not thread-safe. */
final class StoredBootDevice implements BootDevice {
  private static final int MAX_TOTAL_BYTES = 4 * MAX_FILE_BYTES;
  private static final int SECTOR_BYTES = 512;

  private final ChunkReader reader;
  private final FileSystemManifest fs;
  private final @Nullable StoredDisk disk;
  private final long offset;
  private final Map<String, @Nullable DirectoryEntry> entries = new HashMap<>();
  private final Map<String, String> texts = new HashMap<>();
  private long totalBytes;

  /** The file system starts at the {@code offset} of the {@code disk}, if that is known. */
  StoredBootDevice(
      ChunkReader reader, FileSystemManifest fs, @Nullable StoredDisk disk, long offset) {
    this.reader = reader;
    this.fs = fs;
    this.disk = disk;
    this.offset = offset;
  }

  @Override
  public @Nullable FileType type(String path) throws IOException {
    DirectoryEntry entry = find(path);
    return entry == null ? null : entry.type();
  }

  @Override
  public String text(String path) throws IOException {
    DirectoryEntry file = find(path);
    return file == null ? "" : cached(path, () -> ContentBytes.text(reader, file, MAX_FILE_BYTES));
  }

  @Override
  public List<String> list(String path) throws IOException {
    DirectoryEntry directory = find(path);
    if (directory == null || directory.type() != FileType.DIRECTORY) {
      return List.of();
    }
    return read(() -> {
      List<String> names = new ArrayList<>();
      DirectoryObject.read(
          reader::readObject,
          directory.requireDirectory(),
          entry -> {
            if (names.size() == MAX_NAMES) {
              throw new LibraryException("a directory has too many files");
            }
            names.add(new String(entry.name(), StandardCharsets.UTF_8));
          });
      return names;
    });
  }

  @Override
  public String sectors(int first, int count) throws IOException {
    StoredDisk stored = disk;
    long start = offset + (long) first * SECTOR_BYTES;
    int length = count * SECTOR_BYTES;
    if (stored == null) {
      throw new LibraryException("the sectors are not in a partition");
    }
    return cached(
        first + "+" + count,
        () -> {
          try (ByteSource bytes = stored.open(stored.name(), reader)) {
            return start + length > bytes.size()
                ? ""
                : new String(bytes.read(start, length), StandardCharsets.UTF_8);
          }
        });
  }

  @Override
  public @Nullable String defaultSubvolume() {
    return fs.type().equals("btrfs") ? SubvolumeSystems.defaultOf(fs) : null;
  }

  private @Nullable DirectoryEntry find(String path) throws IOException {
    if (!entries.containsKey(path)) {
      byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
      Optional<TreePath> found =
          read(() -> Optional.ofNullable(PathWalk.findIn(reader::readObject, fs, bytes, true)));
      entries.put(path, found.map(TreePath::entry).orElse(null));
    }
    return entries.get(path);
  }

  private String cached(String key, IoSupplier<String> source) throws IOException {
    String text = texts.get(key);
    if (text == null) {
      if (totalBytes > MAX_TOTAL_BYTES) {
        throw new LibraryException("its files are too large");
      }
      text = read(source);
      totalBytes += text.length();
      texts.put(key, text);
    }
    return text;
  }

  private static <T> T read(IoSupplier<T> source) throws IOException {
    try {
      return source.get();
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      throw new LibraryException("a file is damaged in the store", e);
    }
  }
}
