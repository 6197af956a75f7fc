package io.intarsia.library.checkin.plan;

import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.chunk.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a stored file system tree that is still valid. The plan lists only the other files.
 */
public final class KeptFiles {
  private final @Nullable Fingerprint whole;
  private final Map<Long, Map<String, DirectoryEntry>> entries = new HashMap<>();
  private List<List<byte[]>> hardLinks = List.of();
  private List<Nested> nested = List.of();
  private long files;
  private long directories;
  private long contents;

  /** A file that holds a file system, whose {@code files} are null if they must be listed. */
  public record Nested(byte[] path, Inode inode, @Nullable KeptFiles files) {}

  private KeptFiles(@Nullable Fingerprint whole) {
    this.whole = whole;
  }

  /** Starts with no kept files. */
  public static KeptFiles some() {
    return new KeptFiles(null);
  }

  /** An unchanged file system, given the fingerprint of its manifest. */
  public static KeptFiles all(Fingerprint manifest, long contents, List<Nested> nested) {
    KeptFiles all = new KeptFiles(manifest);
    all.contents = contents;
    all.nested = nested;
    return all;
  }

  /** The file systems nested in an unchanged one. */
  List<Nested> nested() {
    return nested;
  }

  /** The manifest of a file system that did not change, else null. */
  public @Nullable Fingerprint whole() {
    return whole;
  }

  /** Keeps an entry of a directory, with all that is below it. */
  public void keep(long directory, DirectoryEntry entry) {
    entries.computeIfAbsent(directory, _ -> new HashMap<>()).put(key(entry.name()), entry);
  }

  /** The entry that a directory still has under a name, or null. */
  public @Nullable DirectoryEntry get(long directory, byte[] name) {
    Map<String, DirectoryEntry> kept = entries.get(directory);
    return kept == null ? null : kept.get(key(name));
  }

  /** A name as a map key, with one character per byte. Strings hash much faster than buffers. */
  public static String key(byte[] name) {
    return new String(name, StandardCharsets.ISO_8859_1);
  }

  /** Sets the counts of kept file names and directories, and the kept hard link groups. */
  public void count(long fileNames, long directoryCount, List<List<byte[]>> linked) {
    files = fileNames;
    directories = directoryCount;
    hardLinks = linked;
    contents = fileNames - linked.stream().mapToLong(paths -> paths.size() - 1L).sum();
  }

  /** Names of regular files that are kept. */
  public long files() {
    return files;
  }

  public long directories() {
    return directories;
  }

  /** Regular files that are kept, each once. */
  long contents() {
    return contents;
  }

  /** The paths of kept files with several hard links. */
  public List<List<byte[]>> hardLinks() {
    return hardLinks;
  }
}
