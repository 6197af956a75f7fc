package io.intarsia.maintain.system;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.bootmenu.BootDevices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mounted guest as its boot loader sees it. It stands for every device that a menu names, so a
 * path is looked up in the boot directory, in {@code /boot} and in the root.
 */
record MountedBootDevice(ImageFiles root, String bootDirectory) implements BootDevice, BootDevices {

  @Override
  public @Nullable FileType type(String path) throws IOException {
    String found = find(path);
    return found == null ? null : root.isDirectory(found) ? FileType.DIRECTORY : FileType.FILE;
  }

  @Override
  public String text(String path) throws IOException {
    String file = find(path);
    String text = file == null ? "" : root.read(file, MAX_FILE_BYTES);
    if (text == null) {
      throw new LibraryException(path + " is unreadable or too large");
    }
    return RawText.decode(text);
  }

  @Override
  public List<String> list(String path) throws IOException {
    String directory = find(path);
    List<ImageFiles.Entry> entries = directory == null ? List.of() : root.list(directory);
    if (entries.size() > MAX_NAMES) {
      throw new LibraryException(path + " has too many files");
    }
    return entries.stream().map(entry -> RawText.decode(entry.name())).toList();
  }

  /** The path without links. What precedes {@code /boot} in a path is a subvolume. */
  private @Nullable String find(String path) throws IOException {
    String inBoot = "/" + path.replaceFirst("^.*/@?boot/", "");
    for (String each : List.of(bootDirectory + inBoot, "/boot" + inBoot, "/" + path)) {
      String raw = RawText.encode(each).replaceAll("/+", "/");
      int type = root.targetType(raw);
      if (type == FileStatus.FILE || type == FileStatus.DIRECTORY) {
        return root.resolve(raw);
      }
    }
    return null;
  }

  @Override
  public List<BootDevice> all() {
    return List.of(this);
  }

  @Override
  public List<BootDevice> withUuid(String uuid) {
    return all();
  }

  @Override
  public List<BootDevice> withLabel(String label) {
    return all();
  }

  @Override
  public BootDevice partition(int number) {
    return this;
  }

  @Override
  public boolean hasRaid() {
    return false;
  }
}
