package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.guest.SystemCandidates.Candidate;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of several systems boots. The menus on the first disk that has any decide, and a
 * system is ruled out only if every possible default is known to start another. Without a menu, the
 * fstab files and the order of the disks decide.
 */
final class SystemChooser {
  private static final int MAX_DEFAULTS = 100;

  /** Device names that mean the same on any machine, and that resolve if the device was read. */
  private static final Pattern STABLE_NAME =
      Pattern.compile("(?i)((PART)?(UUID|LABEL)=|ZFS=|/dev/(?!disk/|cciss/|md/)[^/]+/)[^$]+");

  private final ChunkReader reader;
  private final GuestDisks disks;
  private final List<Named> fileSystems;
  private final List<String> unread;
  private final SystemCandidates candidates;
  private final BootLoaders loaders;

  /** The systems that may boot. */
  private final Set<Candidate> possible = new LinkedHashSet<>();

  /** The places and devices that may boot, but have no readable system. */
  private final Set<String> elsewhere = new LinkedHashSet<>();

  private boolean isOpen;
  private @Nullable String cause;

  /** Looks for boot loaders in the file systems. The {@code unread} places could hold a system. */
  SystemChooser(
      ChunkReader reader,
      StoredImage image,
      GuestDisks disks,
      List<Named> fileSystems,
      List<String> unread) {
    this.reader = reader;
    this.disks = disks;
    this.fileSystems = fileSystems;
    this.unread = unread;
    this.candidates = new SystemCandidates(reader, image, disks, fileSystems);
    this.loaders = new BootLoaders(reader, image, disks, fileSystems);
  }

  /** Starts from the most obvious system of each file system. Call it once. */
  SystemChoice choose(List<Root> systems) throws IOException {
    for (Root root : systems) {
      candidates.add(root);
    }
    List<Candidate> originals = originals(candidates.all());
    List<BootLoaders.Directory> directories = candidates.bootDirectories();
    for (int disk : disks.bootOrder()) {
      // Where both are installed, the loader of Linux is taken to run before that of Windows.
      List<BootLoaders.Found> menus = loaders.on(disk, directories);
      if (!menus.isEmpty()) {
        followMenus(menus, disk);
        return result(menus);
      }
      Predicate<Candidate> isOnDisk = each -> each.place.disk() == disk;
      if (followOtherLoaders(disk)
          || (originals.stream().anyMatch(isOnDisk) && disks.hasBootCode(disk))) {
        if (possible.isEmpty() && !originals.isEmpty()) {
          withoutMenu(prefer(originals, isOnDisk), disk);
        }
        return result(List.of());
      }
    }
    if (!originals.isEmpty()) {
      withoutMenu(originals, originals.getFirst().place.disk());
    }
    return result(List.of());
  }

  private void followMenus(List<BootLoaders.Found> menus, int disk) throws IOException {
    for (BootLoaders.Found found : menus) {
      List<BootEntry> defaults = found.menu().defaults();
      for (BootEntry entry : defaults.stream().limit(MAX_DEFAULTS).toList()) {
        follow(entry, found);
      }
      String unknown = defaults.size() > MAX_DEFAULTS ? "too many entries" : found.menu().unknown();
      if (unknown != null && cause == null) {
        cause =
            "the boot menu %s:%s is not fully understood (%s)"
                .formatted(found.place().name(), found.file(), unknown);
      }
    }
    for (Candidate each : List.copyOf(possible)) {
      possible.addAll(candidates.isCopy(each) ? candidates.in(each.rootPlaces) : List.of());
    }
    List<Candidate> originals = originals(candidates.all());
    if (possible.isEmpty() && !originals.isEmpty()) {
      isOpen = true;
      withoutMenu(prefer(originals, each -> each.place.disk() == disk), disk);
    }
    if (cause != null) {
      elsewhere.addAll(unread);
      for (String place :
          candidates.all().stream().map(each -> each.place.name()).distinct().toList()) {
        possible.addAll(candidates.startedIn(place, null));
      }
    } else if (isOpen) {
      possible.addAll(prefer(candidates.all(), each -> !each.place.isSnapshot()));
    }
  }

  private void follow(BootEntry entry, BootLoaders.Found from) throws IOException {
    if (entry.kind() == BootEntry.Kind.WINDOWS) {
      List<Candidate> windows = candidates.all().stream().filter(Candidate::isWindows).toList();
      possible.addAll(windows);
      if (windows.isEmpty()) {
        addMissing("Windows");
      }
      return;
    }
    String device = entry.argument("root");
    List<String> places = candidates.resolve(device, from.place());
    if (device.isEmpty()) {
      isOpen = true;
      return;
    }
    if (places.isEmpty() && !STABLE_NAME.matcher(device).matches()) {
      places =
          candidates.all().stream()
              .filter(each -> each.rootDevice.equals(device))
              .map(each -> each.place.name())
              .toList();
      isOpen |= places.isEmpty();
    }
    if (places.isEmpty()) {
      addMissing(device);
    }
    for (String place : places) {
      List<Candidate> started = candidates.startedIn(place, entry);
      for (Candidate each : started) {
        possible.add(from.isGrub() ? each : candidates.currentSnapshot(each));
      }
      if (started.isEmpty()) {
        elsewhere.add(place);
      }
    }
  }

  private void addMissing(String device) {
    elsewhere.addAll(unread.isEmpty() ? List.of(device) : unread);
  }

  /** Returns whether the disk has a boot loader, such as that of Windows. */
  private boolean followOtherLoaders(int disk) throws IOException {
    boolean exists = false;
    for (Named named : fileSystems) {
      GuestDirectory files = new GuestDirectory(reader, named.fileSystem(), "");
      if (candidates.place(named.partition()).disk() == disk
          && (!files.list("/EFI").isEmpty() || files.has("/bootmgr") || files.has("/ntldr"))) {
        exists = true;
        WindowsBootStore store = WindowsBootStore.read(files);
        for (Candidate each : candidates.all()) {
          if (each.isWindows() && store.mentions(each.place, disks)) {
            possible.add(each);
          }
        }
      }
    }
    return exists;
  }

  private void withoutMenu(List<Candidate> systems, int bootDisk) {
    List<Candidate> likely = prefer(systems, Candidate::namesItself);
    Candidate best = likely.getFirst();
    boolean isOnBootDisk = best.place.disk() == bootDisk;
    possible.add(best);
    possible.addAll(isOnBootDisk ? prefer(likely, each -> each.place.disk() == bootDisk) : systems);
    // Of clones with one UUID or label, the kernel mounts whichever it happens to find.
    possible.addAll(candidates.in(best.rootPlaces));
    if (!isOnBootDisk || (!best.namesItself() && STABLE_NAME.matcher(best.rootDevice).matches())) {
      elsewhere.addAll(unread);
    }
  }

  private SystemChoice result(List<BootLoaders.Found> menus) throws IOException {
    if (possible.isEmpty()) {
      return SystemChoice.of(null);
    }
    Candidate best = possible.iterator().next();
    List<Root> systems = new ArrayList<>();
    systems.add(OstreeBoot.checked(reader, best.root, menus));
    for (Candidate each : candidates.all()) {
      if (!each.equals(best)
          && (possible.contains(each) || !SubvolumeSystems.isSnapshot(each.root))) {
        systems.add(each.root);
      }
    }
    SystemChoice certain = new SystemChoice(systems, List.of(), null);
    Set<String> names = new LinkedHashSet<>();
    possible.forEach(each -> names.add(certain.name(each.root)));
    names.addAll(elsewhere);
    return names.size() < 2 || systems.size() + unread.size() < 2
        ? certain
        : new SystemChoice(systems, List.copyOf(names), cause);
  }

  private List<Candidate> originals(List<Candidate> systems) {
    return prefer(systems, each -> !candidates.isCopy(each));
  }

  /** Those that pass a test, or all if none does. */
  private static List<Candidate> prefer(List<Candidate> systems, Predicate<Candidate> test) {
    List<Candidate> passed = systems.stream().filter(test).toList();
    return passed.isEmpty() ? systems : passed;
  }
}
