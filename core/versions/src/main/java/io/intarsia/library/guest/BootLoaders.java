package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.bootmenu.BootDevices;
import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.bootmenu.BootMenu;
import io.intarsia.library.bootmenu.Grub;
import io.intarsia.library.bootmenu.LegacyMenu;
import io.intarsia.library.bootmenu.LoaderEntry;
import io.intarsia.library.bootmenu.SystemdBoot;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.UnreadPlaces;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the boot menus that the firmware may reach on a disk. An image lacks the firmware's boot
 * order, and boot sectors are not interpreted, so there can be several.
 */
final class BootLoaders {
  private static final int MAX_MENUS = 16;
  private static final String XBOOTLDR = "bc13c2ff-59e6-4262-a352-b275fd6f7172";
  private static final List<String> GRUB = List.of("/grub2", "/grub");
  private static final List<String> GRUB_LEGACY = List.of("/grub/grub.conf", "/grub/menu.lst");
  private static final List<String> SYSLINUX =
      List.of(
          "/extlinux/extlinux.conf", "/extlinux.conf", "/syslinux/syslinux.cfg", "/syslinux.cfg");

  /** Directories in {@code /EFI} whose programs need no menu beside them. */
  private static final Pattern WITHOUT_MENU =
      Pattern.compile("(?i)boot|linux|microsoft|systemd|tools");

  private final StoredImage image;
  private final GuestDisks disks;
  private final Map<String, BootDevice> devices = new LinkedHashMap<>();

  /** A directory that may serve as {@code /boot}, without a final slash. */
  record Directory(StoredPlace place, String path) {}

  record Found(StoredPlace place, String file, BootMenu menu) {
    boolean isGrub() {
      return file.endsWith("/grub.cfg");
    }
  }

  @FunctionalInterface
  private interface Search {
    void add(Directory directory, BootDevice device, List<Found> menus) throws IOException;
  }

  BootLoaders(ChunkReader reader, StoredImage image, GuestDisks disks, List<Named> fileSystems) {
    this.image = image;
    this.disks = disks;
    for (Named each : fileSystems) {
      StoredPlace place = Objects.requireNonNull(image.place(each.partition()));
      Long offset = place.offset();
      StoredDisk disk = offset == null ? null : image.disks().get(place.disk());
      if (!place.isSnapshot()) {
        devices.put(
            place.name(),
            new StoredBootDevice(reader, each.fileSystem(), disk, offset == null ? 0 : offset));
      }
    }
  }

  /** The menus of the first disk that has any. */
  static List<Found> menus(StoredImage image, GuestFileSystems fileSystems) throws IOException {
    List<Named> onDisks = new ArrayList<>();
    for (Named each : fileSystems.all()) {
      StoredPlace place = image.place(each.partition());
      if (place != null && place.kind() != StoredPlace.Kind.FILE) {
        onDisks.add(each);
      }
    }
    GuestDisks disks = fileSystems.disks();
    SystemCandidates candidates = new SystemCandidates(fileSystems.reader(), image, disks, onDisks);
    for (GuestFileSystems.Root root : fileSystems.systems().systems()) {
      candidates.add(root);
    }
    BootLoaders loaders = new BootLoaders(fileSystems.reader(), image, disks, onDisks);
    List<Directory> directories = candidates.bootDirectories();
    for (int disk : disks.bootOrder()) {
      List<Found> menus = loaders.on(disk, directories);
      if (!menus.isEmpty()) {
        return menus;
      }
    }
    return List.of();
  }

  /** Searches these directories, which may be on any disk. */
  List<Found> on(int disk, List<Directory> directories) throws IOException {
    List<Directory> local = directories.stream().filter(each -> each.place.disk() == disk).toList();
    List<Found> menus =
        search(local, (top, device, found) -> addEfi(top, device, directories, found));
    if (menus.isEmpty() || disks.hasBootCode(disk)) {
      menus.addAll(search(local, this::addScripts));
    }
    if (menus.isEmpty()) {
      menus.addAll(search(local, BootLoaders::addEntries));
    }
    return menus.isEmpty() && disks.hasGrub(disk) ? search(directories, this::addScripts) : menus;
  }

  private List<Found> search(List<Directory> directories, Search search) throws IOException {
    List<Found> menus = new ArrayList<>();
    for (Directory each : directories) {
      BootDevice device = devices.get(each.place.name());
      try {
        if (device != null) {
          search.add(each, device, menus);
        }
      } catch (LibraryException e) {
        BootMenu menu = new BootMenu(List.of(), String.valueOf(e.getMessage()));
        menus.add(new Found(each.place, each.path + "/", menu));
      }
    }
    return menus;
  }

  private void addEfi(Directory top, BootDevice device, List<Directory> all, List<Found> menus)
      throws IOException {
    FileSystemManifest fs = Objects.requireNonNull(top.place.fileSystem());
    if (!top.path.isEmpty()
        || !(fs.type().equals("vfat") || UnreadPlaces.isBootPartition(top.place))
        || top.place.type().equals(XBOOTLDR)) {
      return;
    }
    boolean hasBuiltInPath = false;
    for (String vendor : device.list("/EFI")) {
      String path = "/EFI/" + vendor;
      if (!addGrub(top.place, device, path, menus) && !WITHOUT_MENU.matcher(vendor).matches()) {
        List<String> names = device.list(path);
        if (names.stream().anyMatch(name -> name.matches("(?i)grub.*\\.efi"))) {
          hasBuiltInPath = true;
        } else if (names.stream().anyMatch(name -> name.matches("(?i).*\\.efi"))) {
          menus.add(new Found(top.place, path, new BootMenu(List.of(BootEntry.OTHER), null)));
        }
      }
    }
    if (hasBuiltInPath) {
      List<Directory> local =
          all.stream().filter(each -> each.place.disk() == top.place.disk()).toList();
      List<Found> near = search(local, this::addScripts);
      menus.addAll(near.isEmpty() ? search(all, this::addScripts) : near);
    }
    List<BootDevice> sources = new ArrayList<>(List.of(device));
    if (device.type("/loader/loader.conf") != null || device.type("/EFI/systemd") != null) {
      image.places().stream()
          .filter(place -> place.disk() == top.place.disk() && place.type().equals(XBOOTLDR))
          .flatMap(place -> Stream.ofNullable(devices.get(place.name())))
          .forEach(sources::add);
    }
    addEntries(top, SystemdBoot.read(sources, ""), menus);
  }

  private void addScripts(Directory directory, BootDevice device, List<Found> menus)
      throws IOException {
    boolean hasGrub = false;
    for (String name : GRUB) {
      hasGrub |= addGrub(directory.place, device, directory.path + name, menus);
    }
    // An upgrade to GRUB 2 leaves the old menu behind.
    for (String name :
        hasGrub ? SYSLINUX : Stream.concat(GRUB_LEGACY.stream(), SYSLINUX.stream()).toList()) {
      String text = device.text(directory.path + name);
      if (!text.isEmpty()) {
        menus.add(new Found(directory.place, directory.path + name, LegacyMenu.read(text)));
      }
    }
  }

  private boolean addGrub(StoredPlace place, BootDevice device, String path, List<Found> menus)
      throws IOException {
    if (device.text(path + "/grub.cfg").isEmpty()) {
      return false;
    }
    if (menus.size() >= MAX_MENUS) {
      throw new LibraryException("there are too many menus");
    }
    BootDevices visible = new StoredBootDevices(image, devices, place.disk());
    BootMenu menu = Grub.read(visible, device, path, Grub.Selection.DEFAULT);
    menus.add(new Found(place, path + "/grub.cfg", menu));
    return true;
  }

  /** Without their boot loader's settings, any of the entries may be the default. */
  private static void addEntries(Directory directory, BootDevice device, List<Found> menus)
      throws IOException {
    if (device.type(directory.path + "/loader/loader.conf") != null) {
      addEntries(directory, SystemdBoot.read(List.of(device), directory.path), menus);
    } else {
      List<LoaderEntry> entries = LoaderEntry.readAll(device, directory.path + "/loader/entries");
      addEntries(
          directory, new BootMenu(entries.stream().map(LoaderEntry::boots).toList(), null), menus);
    }
  }

  private static void addEntries(Directory directory, BootMenu menu, List<Found> menus) {
    if (!menu.defaults().isEmpty()) {
      menus.add(new Found(directory.place, directory.path + "/loader", menu));
    }
  }
}
