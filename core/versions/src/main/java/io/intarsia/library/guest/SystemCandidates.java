package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The systems of a version, with what their fstab files say. A boot menu may reveal more. */
final class SystemCandidates {
  private final ChunkReader reader;
  private final StoredImage image;
  private final GuestDisks disks;
  private final List<Named> fileSystems;
  private final List<Candidate> all = new ArrayList<>();

  /** There is one instance for each system. */
  static final class Candidate {
    final Root root;
    final StoredPlace place;
    final boolean mountsBoot;

    /** What its fstab mounts at {@code /}; empty if nothing. */
    final String rootDevice;

    /** The places that match this device. */
    final List<String> rootPlaces;

    private Candidate(
        Root root, StoredPlace place, List<Fstab.Line> fstab, List<String> rootPlaces) {
      this.root = root;
      this.place = place;
      this.mountsBoot = fstab.stream().anyMatch(line -> line.directory().equals("/boot"));
      this.rootDevice = Fstab.rootDevice(fstab);
      this.rootPlaces = rootPlaces;
    }

    boolean isWindows() {
      return root.system() == null;
    }

    boolean namesItself() {
      return isWindows() || rootPlaces.contains(place.name());
    }
  }

  SystemCandidates(
      ChunkReader reader, StoredImage image, GuestDisks disks, List<Named> fileSystems) {
    this.reader = reader;
    this.image = image;
    this.disks = disks;
    this.fileSystems = fileSystems;
  }

  /** In the boot order of their disks. */
  List<Candidate> all() {
    return List.copyOf(all);
  }

  List<Candidate> in(List<String> places) {
    return all.stream().filter(each -> places.contains(each.place.name())).toList();
  }

  /** Also adds the systems in neighboring subvolumes. */
  Candidate add(Root root) throws IOException {
    int known = all.size();
    Candidate added = addOne(root);
    SubvolumeSystems subvolumes = subvolumes(root.partition());
    if (subvolumes != null && all.size() > known) {
      for (Root each : subvolumes.installedNear(SubvolumeSystems.of(root))) {
        addOne(each);
      }
    }
    return added;
  }

  private Candidate addOne(Root root) throws IOException {
    for (Candidate each : in(List.of(root.partition()))) {
      if (Objects.equals(each.root.directory(), root.directory())) {
        return each;
      }
    }
    StoredPlace place = place(root.partition());
    List<Fstab.Line> fstab = Fstab.read(GuestDirectory.of(reader, root).text("/etc/fstab"));
    Candidate added = new Candidate(root, place, fstab, resolve(Fstab.rootDevice(fstab), place));
    all.add(added);
    List<Integer> order = disks.bootOrder();
    all.sort(Comparator.comparingInt(each -> order.indexOf(each.place.disk())));
    return added;
  }

  /** The systems in a place that an entry may start, or that any entry could if it is null. */
  List<Candidate> startedIn(String place, @Nullable BootEntry entry) throws IOException {
    SubvolumeSystems subvolumes = subvolumes(place);
    if (subvolumes != null) {
      Root named = entry == null ? null : subvolumes.startedBy(entry);
      if (named != null) {
        return List.of(add(named));
      }
      List<Candidate> known = in(List.of(place));
      for (Root each :
          subvolumes.bootableNear(
              known.isEmpty() ? "" : SubvolumeSystems.of(known.getFirst().root))) {
        addOne(each);
      }
    }
    return in(List.of(place));
  }

  /**
   * With systemd-boot, openSUSE has an entry for each snapshot. A UEFI variable selects that of the
   * default subvolume.
   */
  Candidate currentSnapshot(Candidate named) {
    String current = SubvolumeSystems.defaultOf(named.root.named().fileSystem());
    return in(List.of(named.place.name())).stream()
        .filter(each ->
            SubvolumeSystems.isSnapshot(named.root) && SubvolumeSystems.isSnapshot(each.root))
        .filter(each -> SubvolumeSystems.of(each.root).equals(current))
        .findAny()
        .orElse(named);
  }

  private @Nullable SubvolumeSystems subvolumes(String place) {
    FileSystemManifest fs = place(place).fileSystem();
    return fs != null && fs.type().equals("btrfs")
        ? new SubvolumeSystems(reader, new Named(place, fs), fileSystems)
        : null;
  }

  /** Whether it is an LVM snapshot, or its own fstab names another system as the root. */
  boolean isCopy(Candidate each) {
    return !each.rootPlaces.contains(each.place.name())
        && (each.place.isSnapshot() || !in(each.rootPlaces).isEmpty());
  }

  /** Where the boot menus that are in use may be. */
  List<BootLoaders.Directory> bootDirectories() throws IOException {
    List<BootLoaders.Directory> directories = new ArrayList<>();
    for (Named each : fileSystems) {
      List<Candidate> owners = in(List.of(each.partition()));
      Set<String> paths = new LinkedHashSet<>();
      SubvolumeSystems subvolumes = subvolumes(each.partition());
      if (owners.isEmpty()) {
        paths.addAll(List.of("", "/boot", SubvolumeSystems.defaultOf(each.fileSystem())));
        for (Root root : subvolumes == null ? List.<Root>of() : subvolumes.bootableNear("")) {
          paths.add(SubvolumeSystems.of(root) + "/boot");
        }
      }
      for (Candidate owner : owners.stream().filter(one -> !isCopy(one)).toList()) {
        SystemRoot system = owner.root.system();
        TreePath mounted = system == null ? null : system.mounts().get("/boot");
        if (mounted != null) {
          paths.add(new String(mounted.path(), StandardCharsets.UTF_8));
        } else if (!owner.mountsBoot) {
          paths.addAll(
              List.of(SubvolumeSystems.of(owner.root), SubvolumeSystems.of(owner.root) + "/boot"));
        }
      }
      StoredPlace place = place(each.partition());
      paths.forEach(path -> directories.add(new BootLoaders.Directory(place, path)));
    }
    return directories;
  }

  /** The places that a root device may mean to the system or boot loader in a given place. */
  List<String> resolve(String device, StoredPlace from) throws IOException {
    Fstab.Line line = new Fstab.Line(Fstab.device(device), "/", "auto", List.of());
    return device.isEmpty()
        ? List.of()
        : new FstabDevices(image, disks, from, List.of())
            .find(line).stream().map(StoredPlace::name).toList();
  }

  StoredPlace place(String name) {
    return Objects.requireNonNull(image.place(name));
  }
}
