package io.intarsia.library.guest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The devices that a system mounts without {@code /etc/fstab}, as the entries that would have the
 * same effect: systemd's mount units, discoverable partitions, and OpenWrt's settings.
 */
record OtherMounts(ChunkReader reader, StoredImage image, MountedPath root)
    implements MountUnits.Root {
  private static final String GENERATOR = "systemd-gpt-auto-generator";

  /** Mount points by partition type, as in the Discoverable Partitions Specification. */
  private static final Map<String, String> DISCOVERABLE =
      Map.of(
          "933ac7e1-2eb4-4f13-b844-0e14e2aef915", "/home",
          "3b8f8425-20e0-4f3b-907f-1a25a76f98e8", "/srv");

  /**
   * Adds the entries. Where several have the same mount point, the first takes precedence.
   *
   * @return false if some may be missing, because a file is unreadable
   */
  boolean addTo(List<Fstab.Line> lines) throws IOException {
    try {
      lines.addAll(MountUnits.read(this));
      addOpenWrt(lines);
      addDiscoverable(lines);
      return true;
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return false;
    }
  }

  private void addOpenWrt(List<Fstab.Line> lines) throws IOException {
    for (String section : text("/etc/config/fstab").split("(?m)^config\\b", -1)) {
      String target = option(section, "target");
      if (!option(section, "enabled").equals("0") && !target.equals("/overlay")) {
        String uuid = option(section, "uuid");
        String label = option(section, "label");
        String device = label.isEmpty() ? option(section, "device") : "LABEL=" + label;
        add(lines, uuid.isEmpty() ? device : "UUID=" + uuid, target);
      }
    }
  }

  private void addDiscoverable(List<Fstab.Line> lines) throws IOException {
    StoredPlace rootPlace = image.place(root.fileSystem().partition());
    Map<String, StoredPlace> first = new TreeMap<>();
    for (StoredPlace place : image.places()) {
      String directory = DISCOVERABLE.get(place.type());
      if (directory != null && rootPlace != null && place.disk() == rootPlace.disk()) {
        first.putIfAbsent(directory, place);
      }
    }
    for (Map.Entry<String, StoredPlace> each : first.entrySet()) {
      if (isGeneratorEnabled() && list(each.getKey()).isEmpty()) {
        add(lines, "PARTUUID=" + each.getValue().uuid(), each.getKey());
      }
    }
  }

  private boolean isGeneratorEnabled() throws IOException {
    return list("/usr/lib/systemd/system-generators").contains(GENERATOR)
        && !list("/etc/systemd/system-generators").contains(GENERATOR);
  }

  private static void add(List<Fstab.Line> lines, String device, String directory) {
    Fstab.entry(device, directory, "", "").stream().filter(DiskMounts::isLocal).forEach(lines::add);
  }

  private static String option(String section, String name) {
    return value(section, "option[ \\t]+" + name + "[ \\t]").replaceAll("^['\"]|['\"]$", "");
  }

  /** The rest of the first line that begins with a pattern; empty if there is none. */
  private static String value(String text, String start) {
    Matcher line = Pattern.compile("(?m)^[ \\t]*" + start + "(.*)").matcher(text);
    return line.find() ? line.group(1).strip() : "";
  }

  @Override
  public String text(String path) throws IOException {
    DirectoryEntry file = find(path);
    return file == null || file.type() != FileType.FILE
        ? ""
        : ContentBytes.text(reader, file, Fstab.MAX_BYTES);
  }

  @Override
  public List<String> list(String path) throws IOException {
    List<String> names = new ArrayList<>();
    DirectoryEntry directory = find(path);
    if (directory != null && directory.type() == FileType.DIRECTORY) {
      DirectoryObject.read(
          reader::readObject,
          directory.requireDirectory(),
          entry -> names.add(new String(entry.name(), StandardCharsets.UTF_8)));
    }
    return names;
  }

  private @Nullable DirectoryEntry find(String path) throws IOException {
    MountedPath found =
        new PathWalk(reader::readObject, root, root)
            .find(path.getBytes(StandardCharsets.UTF_8), true);
    return found == null ? null : found.entry();
  }
}
