package io.intarsia.library.view;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The mount points of a stored system. Each has either a source or a problem, which says why its
 * files are not shown. Keys are absolute paths with one character for each byte.
 */
public final class MountTable {
  private final NavigableMap<String, MountedPath> sources = new TreeMap<>();
  private final NavigableMap<String, String> problems = new TreeMap<>();
  private boolean isOfPartition;

  /** A table for a partition that the user has asked to read without its mounts. */
  public static MountTable ofPartition() {
    MountTable table = new MountTable();
    table.isOfPartition = true;
    return table;
  }

  public boolean isOfPartition() {
    return isOfPartition;
  }

  public void mount(byte[] point, MountedPath source) {
    problems.remove(key(point));
    sources.put(key(point), source);
  }

  public void fail(byte[] point, String problem) {
    sources.remove(key(point));
    problems.put(key(point), problem);
  }

  public @Nullable MountedPath source(byte[] point) {
    return sources.isEmpty() ? null : sources.get(key(point));
  }

  @Nullable String problem(byte[] point) {
    return problems.isEmpty() ? null : problems.get(key(point));
  }

  /** Outer mount points first. */
  Map<String, MountedPath> sourcesBelow(byte[] directory) {
    return below(sources, directory);
  }

  Map<String, String> problemsBelow(byte[] directory) {
    return below(problems, directory);
  }

  private static <T> Map<String, T> below(NavigableMap<String, T> all, byte[] directory) {
    String path = directory.length == 1 ? "" : key(directory);
    return new LinkedHashMap<>(all.subMap(path + '/', false, path + (char) ('/' + 1), false));
  }

  static String key(byte[] path) {
    return new String(path, StandardCharsets.ISO_8859_1);
  }

  public static byte[] path(String key) {
    return key.getBytes(StandardCharsets.ISO_8859_1);
  }
}
