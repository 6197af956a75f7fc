package io.intarsia.maintain.rebase.layout;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.maintain.disk.BindMount;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.system.EditedSystem;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One side of a rebase: a version's layout, and the files that its system sees. */
public record GuestSystem(ImageReference version, DiskLayout layout, SystemFiles files) {
  /** The directories in which boot loaders look for {@code loader/entries}. */
  static final List<String> BOOT_DIRECTORIES = List.of("/boot", "/boot/efi", "/efi");

  public static final List<String> GRUB_MENUS =
      List.of("/boot/grub/grub.cfg", "/boot/grub2/grub.cfg");

  private static final Pattern MACHINE_ID = Pattern.compile("(?<!\\w)[0-9a-f]{32}(?!\\w)");

  /**
   * Opens a version.
   *
   * @param image for a base, the image's layout, which decides where its EFI system partition
   *     appears, and which of its bind mounts count
   */
  public static GuestSystem open(
      Library library, OpenTrees open, ImageReference version, @Nullable DiskLayout image)
      throws IOException {
    StoredVersion stored = open.version(version);
    EditedSystem.requireCertain(
        stored, "to rebase it, first make one system the boot loader's default");
    SystemFiles files = new SystemFiles(stored.tree(null));
    DiskLayout layout = DiskLayout.read(library, version, stored, files);
    Map<String, GuestVolume> mounts = layout.otherFileSystems();
    GuestVolume efi = layout.efi();
    if (image != null && efi != null && efi.hasFiles() && !layout.efiDirectory().equals("/boot")) {
      mounts.remove(layout.efiDirectory());
      if (!image.efiDirectory().isEmpty()) {
        mounts.put(image.efiDirectory(), efi);
      }
    }
    for (Map.Entry<String, GuestVolume> each : mounts.entrySet()) {
      files.mount(
          SystemFiles.text(each.getKey().getBytes(StandardCharsets.UTF_8)),
          stored.tree(each.getValue().name()));
    }
    List<BindMount> wanted = (image == null ? layout : image).binds();
    for (BindMount bind : layout.binds()) {
      if (wanted.contains(bind)) {
        files.bind(bind);
      }
    }
    return new GuestSystem(version, layout, files);
  }

  /** Empty if none is set. */
  public String hostName() throws IOException {
    return files
        .read("/etc/hostname")
        .lines()
        .map(String::strip)
        .filter(line -> line.matches("(?!localhost)[\\w.-]{1,253}"))
        .findFirst()
        .orElse("");
  }

  /** Empty if the first boot is to generate it. */
  public String machineId() throws IOException {
    return firstId(files.read("/etc/machine-id"));
  }

  /** The machine ID after which boot loader entries are named. It may be that of the build. */
  public String entryToken() throws IOException {
    return firstId(
        files.read("/etc/kernel/entry-token") + " " + String.join(" ", loaderEntries().reversed()));
  }

  private static String firstId(String text) {
    Matcher id = MACHINE_ID.matcher(text);
    return id.find() ? id.group() : "";
  }

  /** The paths of the boot loader entries, oldest kernel first. */
  List<String> loaderEntries() throws IOException {
    List<String> paths = new ArrayList<>();
    for (String boot : BOOT_DIRECTORIES) {
      files.children(boot + "/loader/entries").keySet().stream()
          .filter(name -> name.endsWith(".conf"))
          .forEach(name -> paths.add(boot + "/loader/entries/" + name));
    }
    paths.sort(
        Comparator.comparing(
            path -> "0" + MACHINE_ID.matcher(path).replaceAll(""), VersionOrder.DPKG));
    return paths;
  }

  /** The text of the newest boot loader entry; empty if there is none. */
  public String newestLoaderEntry() throws IOException {
    List<String> entries = loaderEntries();
    return entries.isEmpty() ? "" : files.read(entries.getLast());
  }

  /** Whether a program is installed in one of the standard directories. */
  public boolean hasProgram(String name) throws IOException {
    for (String directory : List.of("/usr/sbin/", "/usr/bin/", "/sbin/", "/bin/")) {
      if (files.find(directory + name) != null) {
        return true;
      }
    }
    return false;
  }
}
