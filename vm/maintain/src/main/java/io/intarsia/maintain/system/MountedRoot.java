package io.intarsia.maintain.system;

import io.intarsia.library.guest.MountUnits;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Reads the settings for the other mounts from a mounted root file system. */
record MountedRoot(ImageFiles files) implements MountUnits.Root {
  private static final int MAX_BYTES = 1 << 16;

  @Override
  public List<String> list(String directory) throws IOException {
    return files.list(RawText.encode(directory)).stream()
        .map(entry -> RawText.decode(entry.name()))
        .toList();
  }

  @Override
  public String text(String file) throws IOException {
    String path = RawText.encode(file);
    return files.targetType(path) == FileStatus.FILE
        ? RawText.decode(Objects.requireNonNullElse(files.read(files.resolve(path), MAX_BYTES), ""))
        : "";
  }
}
