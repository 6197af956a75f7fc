package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Entry;
import io.intarsia.mirror.RemoteSession.StoppedException;
import io.intarsia.mirror.RemoteSession.Task;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists a tree directory by directory, because rclone reports no progress within one listing. */
record RemoteListing(Remote remote) {
  /**
   * The entries down to a depth, by their relative paths.
   *
   * @param omitted folders, each with its slash
   * @param isAtOnce whether to leave the walk to rclone, which may then need fewer requests
   */
  Map<String, Entry> tree(int depth, List<String> omitted, boolean isAtOnce) throws IOException {
    Map<String, Entry> entries = new TreeMap<>();
    List<String> folders = List.of("");
    for (int level = 0; level < (isAtOnce ? 1 : depth); level++) {
      Map<String, Entry> found = folders(folders, isAtOnce, null);
      found
          .keySet()
          .removeIf(name -> omitted.stream().anyMatch(name::startsWith) || depthOf(name) > depth);
      entries.putAll(found);
      folders = Layout.select(found.keySet(), name -> name.endsWith("/"));
    }
    return entries;
  }

  private static long depthOf(String name) {
    return name.chars().filter(each -> each == '/').count() + (name.endsWith("/") ? 0 : 1);
  }

  private Map<String, Entry> folders(
      List<String> folders, boolean isRecursive, @Nullable String hash) throws IOException {
    Map<String, Entry> entries = new ConcurrentHashMap<>();
    forEach(
        folders,
        (requests, folder) -> {
          List<Entry> listed = requests.list(remote.at(folder), isRecursive, hash);
          if (listed != null) {
            listed.forEach(entry -> entries.put(folder + entry.name(), entry));
          }
          if (entries.size() > Rclone.MAX_FILES) {
            throw new StoppedException("rclone listed too many files");
          }
        });
    return entries;
  }

  /** Those of the files that exist. Up to {@link Remote#MAX_LOOKUPS} are looked up singly. */
  Map<String, Entry> files(List<String> files, @Nullable String hash) throws IOException {
    Map<String, Entry> entries = new ConcurrentHashMap<>();
    if (files.size() > Remote.MAX_LOOKUPS) {
      Stream<String> folders =
          files.stream().map(file -> file.substring(0, file.lastIndexOf('/') + 1));
      entries.putAll(folders(folders.distinct().toList(), false, hash));
      entries.keySet().retainAll(Set.copyOf(files));
    } else {
      forEach(
          files,
          (requests, file) -> {
            Entry entry = requests.lookUp(remote.at(file), hash);
            if (entry != null) {
              entries.put(file, entry);
            }
          });
    }
    return entries;
  }

  private void forEach(List<String> items, Task task) throws IOException {
    remote.require(
        "list", remote.attempt("list", items, remote.checks("list"), 2, Progress.none(), task));
  }
}
