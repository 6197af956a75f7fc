package io.intarsia.maintain.rebase.boot;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.files.BootFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files in the boot directories of a mounted system, to tell later which were written. */
record BootSnapshot(ImageFiles root, SortedMap<String, Stamp> files) {
  private static final int MAX_DEPTH = 8;
  private static final int MAX_FILES = 100_000;

  record Stamp(FileStatus.Time modified, long sizeBytes) {}

  static BootSnapshot of(ImageFiles root) throws IOException {
    BootSnapshot snapshot = new BootSnapshot(root, new TreeMap<>());
    List<String> directories = new ArrayList<>(List.of(""));
    for (int i = 0; i < directories.size(); i++) {
      for (ImageFiles.Entry entry : root.list(directories.get(i) + "/")) {
        snapshot.add(directories.get(i) + "/" + entry.name(), directories);
      }
    }
    return snapshot;
  }

  private void add(String path, List<String> directories) throws IOException {
    FileStatus file = root.status(path);
    if (files.size() + directories.size() > MAX_FILES) {
      throw new LibraryException(
          "the image has more than " + MAX_FILES + " files in /boot and /efi");
    } else if (file != null && !file.isDirectory()) {
      files.put(path, new Stamp(file.modified(), file.size()));
    } else if (path.matches("(?s)/(boot|efi)(/.*)?")
        && path.split("/", -1).length <= MAX_DEPTH + 1) {
      directories.add(path);
    }
  }

  /** The files that were created or changed since this snapshot. */
  Set<String> written() throws IOException {
    SortedMap<String, Stamp> now = of(root).files;
    now.entrySet().removeIf(each -> each.getValue().equals(files.get(each.getKey())));
    return now.keySet();
  }

  List<String> ofKind(BootFile kind) {
    return files.keySet().stream().filter(path -> BootFile.of(path) == kind).toList();
  }
}
