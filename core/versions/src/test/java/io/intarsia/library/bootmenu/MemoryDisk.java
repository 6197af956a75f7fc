package io.intarsia.library.bootmenu;

import io.intarsia.formats.filesystem.FileType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A disk with one file system, which has every label and no UUID. */
final class MemoryDisk implements BootDevice, BootDevices {
  final Map<String, String> files = new TreeMap<>();
  @Nullable String defaultSubvolume;

  /** Takes lines that are separated by {@code |}. */
  void put(String path, String lines) {
    files.put(path, lines.replace('|', '\n') + "\n");
  }

  @Override
  public @Nullable FileType type(String path) {
    return files.containsKey(path)
        ? FileType.FILE
        : list(path).isEmpty() ? null : FileType.DIRECTORY;
  }

  @Override
  public String text(String path) {
    return files.getOrDefault(path, "");
  }

  @Override
  public List<String> list(String path) {
    return files.keySet().stream()
        .filter(file -> file.startsWith(path + "/"))
        .map(file -> file.substring(path.length() + 1))
        .toList();
  }

  @Override
  public @Nullable String defaultSubvolume() {
    return defaultSubvolume;
  }

  @Override
  public List<BootDevice> all() {
    return List.of(this);
  }

  @Override
  public List<BootDevice> withUuid(String uuid) {
    return List.of();
  }

  @Override
  public List<BootDevice> withLabel(String label) {
    return all();
  }

  @Override
  public @Nullable BootDevice partition(int number) {
    return null;
  }

  @Override
  public boolean hasRaid() {
    return false;
  }
}
