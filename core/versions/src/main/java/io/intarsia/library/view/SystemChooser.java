package io.intarsia.library.view;

import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredFileSystems.Root;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of several systems boots. The boot loader on the first disk that has one decides.
 * If it names no system, their fstab files and the order of the disks do. Evidence that is missing
 * or contradictory leaves several candidates.
 */
final class SystemChooser {
  /** Device names that mean the same on any machine, and that resolve if the device was read. */
  private static final Pattern STABLE_NAME =
      Pattern.compile("(?i)((PART)?(UUID|LABEL)=|ZFS=|/dev/(?!disk/|cciss/|md/)[^/]+/)[^$]+");

  private final ChunkReader reader;
  private final StoredImage image;
  private final GuestDisks disks;
  private final List<String> unread;

  /** In the boot order of their disks. */
  private final List<Candidate> all = new ArrayList<>();

  /** The root devices in the boot menus that were not found. */
  private final Set<String> missing = new LinkedHashSet<>();

  /**
   * @param rootDevice what its fstab mounts at {@code /}; empty if nothing
   * @param rootPlaces the places that match this device
   */
  private record Candidate(
      Root root,
      StoredPlace place,
      boolean mountsBoot,
      String rootDevice,
      List<String> rootPlaces) {
    String name() {
      return place.name();
    }

    boolean isWindows() {
      return root.system() == null;
    }

    boolean namesItself() {
      return isWindows() || rootPlaces.contains(name());
    }
  }

  /** The {@code unread} places could hold a system too. */
  SystemChooser(
      ChunkReader reader,
      StoredImage image,
      GuestDisks disks,
      List<Root> systems,
      List<String> unread)
      throws IOException {
    this.reader = reader;
    this.image = image;
    this.disks = disks;
    this.unread = unread;
    for (Root root : systems) {
      StoredPlace place = place(root.partition());
      List<Fstab.Line> fstab = Fstab.read(GuestDirectory.of(reader, root).text("/etc/fstab"));
      String device = Fstab.rootDevice(fstab);
      boolean mountsBoot = fstab.stream().anyMatch(line -> line.directory().equals("/boot"));
      all.add(new Candidate(root, place, mountsBoot, device, resolve(device, place)));
    }
    List<Integer> order = disks.bootOrder();
    all.sort(Comparator.comparingInt(each -> order.indexOf(each.place.disk())));
  }

  /** Looks for boot loaders in these file systems. */
  SystemChoice choose(List<Named> fileSystems) throws IOException {
    List<Candidate> originals = prefer(all, each -> !isCopy(each));
    for (int disk : disks.bootOrder()) {
      List<BootLoader> loaders = loaders(fileSystems, disk);
      List<Candidate> started = startedBy(loaders);
      if (!started.isEmpty()) {
        Set<String> names = names(started);
        started.stream().filter(this::isCopy).forEach(each -> names.addAll(each.rootPlaces));
        names.addAll(missing.isEmpty() ? List.of() : unread);
        return result(prefer(started, originals::contains).getFirst(), names);
      }
      Predicate<Candidate> isOnDisk = each -> each.place.disk() == disk;
      if (!loaders.isEmpty()
          || (originals.stream().anyMatch(isOnDisk) && disks.hasBootCode(disk))) {
        return withoutMenu(prefer(originals, isOnDisk), disk);
      }
    }
    return withoutMenu(originals, originals.getFirst().place.disk());
  }

  private SystemChoice withoutMenu(List<Candidate> candidates, int bootDisk) {
    List<Candidate> likely = prefer(candidates, Candidate::namesItself);
    Candidate best = likely.getFirst();
    boolean isOnBootDisk = best.place.disk() == bootDisk;
    Set<String> names =
        names(isOnBootDisk ? prefer(likely, each -> each.place.disk() == bootDisk) : candidates);
    // Of clones with one UUID or label, the kernel mounts whichever it happens to find.
    best.rootPlaces.stream().filter(names(all)::contains).forEach(names::add);
    boolean namesAnother = !best.namesItself() && STABLE_NAME.matcher(best.rootDevice).matches();
    if (!isOnBootDisk || namesAnother || !missing.isEmpty()) {
      names.addAll(unread);
    }
    if (unread.isEmpty()) {
      names.addAll(missing);
    }
    return result(best, names);
  }

  private SystemChoice result(Candidate best, Set<String> names) {
    return new SystemChoice(
        all.stream()
            .sorted(Comparator.comparing(each -> !each.name().equals(best.name())))
            .map(Candidate::root)
            .toList(),
        names.size() > 1 ? List.copyOf(names) : List.of());
  }

  /** Whether it is a snapshot, or its own fstab names another system as the root. */
  private boolean isCopy(Candidate each) {
    return !each.rootPlaces.contains(each.name())
        && (each.place.isSnapshot() || !Collections.disjoint(each.rootPlaces, names(all)));
  }

  /** The boot loaders on a disk that may be in use. */
  private List<BootLoader> loaders(List<Named> fileSystems, int disk) throws IOException {
    List<BootLoader> loaders = new ArrayList<>();
    Set<String> selected = new HashSet<>();
    for (Named each : fileSystems) {
      StoredPlace place = place(each.partition());
      Candidate owner = candidate(place);
      boolean isUnused = owner == null ? place.isSnapshot() : owner.mountsBoot || isCopy(owner);
      Root root = owner == null ? new Root(each, null) : owner.root;
      BootLoader loader = new BootLoader(place, GuestDirectory.of(reader, root));
      if (!isUnused && loader.exists()) {
        loaders.add(loader);
        for (String device : place.disk() == disk ? loader.menuDevices() : List.<String>of()) {
          selected.addAll(resolve(device, place));
        }
      }
    }
    List<BootLoader> chained =
        loaders.stream().filter(each -> selected.contains(each.place().name())).toList();
    return chained.isEmpty()
        ? loaders.stream().filter(each -> each.place().disk() == disk).toList()
        : chained;
  }

  /** Where both are installed, the loader of Linux is taken to run before that of Windows. */
  private List<Candidate> startedBy(List<BootLoader> loaders) throws IOException {
    Set<String> started = new HashSet<>();
    for (BootLoader loader : loaders) {
      for (String device : loader.defaultRoots()) {
        started.addAll(startedBy(loader, device));
      }
    }
    for (BootLoader loader : started.isEmpty() ? loaders : List.<BootLoader>of()) {
      WindowsBootStore store = WindowsBootStore.read(loader.files());
      for (Candidate each : all) {
        if (each.isWindows() && store.mentions(each.place, disks)) {
          started.add(each.name());
        }
      }
    }
    return all.stream().filter(each -> started.contains(each.name())).toList();
  }

  private List<String> startedBy(BootLoader loader, String device) throws IOException {
    if (device.equals(BootScript.WINDOWS)) {
      return all.stream().filter(Candidate::isWindows).map(Candidate::name).toList();
    }
    List<String> places = resolve(device, loader.place());
    if (places.isEmpty() && STABLE_NAME.matcher(device).matches()) {
      missing.add(device);
    } else if (places.isEmpty() && candidate(loader.place()) != null) {
      return List.of(loader.place().name()); // a system's own menu usually starts that system
    }
    places.stream().filter(unread::contains).forEach(missing::add);
    return places;
  }

  /** The places that a root device may mean to the system or boot loader in a given place. */
  private List<String> resolve(String device, StoredPlace from) throws IOException {
    Fstab.Line line = new Fstab.Line(Fstab.device(device), "/", "auto", List.of());
    return device.isEmpty()
        ? List.of()
        : new FstabDevices(image, disks, from, List.of())
            .find(line).stream().map(StoredPlace::name).toList();
  }

  private StoredPlace place(String name) {
    return Objects.requireNonNull(image.place(name));
  }

  private @Nullable Candidate candidate(StoredPlace place) {
    return all.stream().filter(each -> each.name().equals(place.name())).findAny().orElse(null);
  }

  /** Those that pass a test, or all if none does. */
  private static List<Candidate> prefer(List<Candidate> candidates, Predicate<Candidate> test) {
    List<Candidate> passed = candidates.stream().filter(test).toList();
    return passed.isEmpty() ? candidates : passed;
  }

  private static Set<String> names(List<Candidate> candidates) {
    return candidates.stream()
        .map(Candidate::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
