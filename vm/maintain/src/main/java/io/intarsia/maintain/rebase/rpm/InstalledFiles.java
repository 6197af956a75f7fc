package io.intarsia.maintain.rebase.rpm;

import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the packages have left in a system. */
interface InstalledFiles {
  /** The size in bytes of each file in a directory, by name; empty if there is no directory. */
  Map<String, Long> sizes(String directory) throws IOException;

  /** The content of a regular file; null if there is none, or it is too large. */
  @Nullable String text(String path, int maxBytes) throws IOException;

  static InstalledFiles of(ImageFiles files) {
    return new InstalledFiles() {
      @Override
      public Map<String, Long> sizes(String directory) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (ImageFiles.Entry entry : files.list(directory)) {
          FileStatus file = files.status(directory + "/" + entry.name());
          if (file != null) {
            sizes.put(entry.name(), file.size());
          }
        }
        return sizes;
      }

      @Override
      public @Nullable String text(String path, int maxBytes) throws IOException {
        return files.read(path, maxBytes);
      }
    };
  }
}
