package io.intarsia.library.guest;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.UnreadPlaces;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operating systems in the partitions and volumes of a version. Without any, the root is
 * the only file system that does more than start or rescue a system.
 *
 * <p>Beside an unread place that could be the root, only a system in an ordinary partition or
 * volume counts.
 */
final class SystemFinder {
  /** Where the composefs backend of bootc keeps its systems. */
  private static final byte[] COMPOSEFS = "/composefs/images".getBytes(StandardCharsets.UTF_8);

  private final ObjectSource objects;
  private final @Nullable ChunkReader reader;
  private final StoredImage image;
  private final GuestFileSystems fileSystems;

  /** File systems of partitions and volumes, except overlays and the disks of nested VMs. */
  private final List<Named> onDisks = new ArrayList<>();

  /** The file systems that are not in boot or recovery partitions. */
  private final List<Named> ordinary = new ArrayList<>();

  /** File systems on a partitioned disk inside a logical volume. */
  private final List<Named> nested = new ArrayList<>();

  /** Without a reader, the first system is taken to boot. */
  SystemFinder(
      ObjectSource objects,
      @Nullable ChunkReader reader,
      StoredImage image,
      GuestFileSystems fileSystems) {
    this.objects = objects;
    this.reader = reader;
    this.image = image;
    this.fileSystems = fileSystems;
    for (StoredPlace place : image.places()) {
      if (place.fileSystem() != null) {
        Named each = new Named(place.name(), place.fileSystem());
        if (place.type().matches(".*partition on (linear|striped|thin).*")) {
          nested.add(each);
        } else if (place.kind() != StoredPlace.Kind.FILE && !RootOverlay.isOverlay(place)) {
          onDisks.add(each);
          if (!UnreadPlaces.isBootPartition(place)) {
            ordinary.add(each);
          }
        }
      }
    }
  }

  SystemChoice find() throws IOException {
    List<Root> windows = windows(ordinary);
    List<Root> systems =
        linux(ordinary.stream().filter(each -> windows.isEmpty() || !isWindowsType(each)).toList());
    systems.addAll(installations(windows, systems.isEmpty()));
    SystemChoice choice = choose(systems);
    if (choice.root() != null) {
      return choice;
    }
    return fileSystems.possibleRoots().isEmpty() ? guess() : SystemChoice.of(null);
  }

  private SystemChoice choose(List<Root> systems) throws IOException {
    List<String> unread;
    try {
      unread = reader == null ? List.of() : fileSystems.possibleRoots();
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      unread = List.of(); // the files that are intact stay readable
    }
    boolean hasAlternatives =
        (!systems.isEmpty() && systems.size() + unread.size() > 1)
            || systems.stream().anyMatch(each -> each.directory() != null)
            || ordinary.stream().anyMatch(each -> each.fileSystem().type().equals("btrfs"));
    if (reader == null || !hasAlternatives) {
      return new SystemChoice(systems, List.of(), null);
    }
    return new SystemChooser(reader, image, fileSystems.disks(), onDisks, unread).choose(systems);
  }

  private SystemChoice guess() throws IOException {
    List<Root> rescue = linux(onDisks);
    windows(onDisks).stream().findFirst().ifPresent(rescue::add);
    if (!rescue.isEmpty()) {
      return choose(rescue);
    }
    List<Named> candidates = ordinary.isEmpty() ? onDisks : ordinary;
    if (candidates.size() != 1) {
      return choose(linux(nested));
    }
    Named only = candidates.getFirst();
    if (PathWalk.findIn(objects, only.fileSystem(), COMPOSEFS, false) == null) {
      return SystemChoice.of(new Root(only, null));
    }
    SystemRoot top = new SystemRoot(MountedPath.top(only.fileSystem()).path(), Map.of());
    return SystemChoice.of(
        new Root(
            only, top.uncertain("that system is in a composefs image, which is not supported")));
  }

  private static boolean isWindowsType(Named candidate) {
    return MountedPath.ignoresCase(candidate.fileSystem());
  }

  /** Omits the look-alikes of Windows, unless {@code needsOne} and there is nothing better. */
  private List<Root> installations(List<Root> windows, boolean needsOne) throws IOException {
    List<Root> found = new ArrayList<>();
    for (Root each : windows) {
      boolean isBest =
          windows.size() == 1 || score(each.named()) == score(windows.getFirst().named());
      if ((needsOne && isBest) || WindowsScore.isInstalled(objects, each.named().fileSystem())) {
        found.add(each);
      }
    }
    return found;
  }

  private int score(Named candidate) throws IOException {
    return isWindowsType(candidate) ? WindowsScore.count(objects, candidate.fileSystem()) : 0;
  }

  /** In descending order of {@link WindowsScore}. */
  private List<Root> windows(List<Named> candidates) throws IOException {
    Map<Integer, List<Root>> byScore = new TreeMap<>(Comparator.reverseOrder());
    for (Named each : candidates) {
      int score = score(each);
      if (score > 0) {
        byScore.computeIfAbsent(score, _ -> new ArrayList<>()).add(new Root(each, null));
      }
    }
    return byScore.values().stream().flatMap(List::stream).toList();
  }

  /** Systems at the top of a file system precede those in a directory. */
  private List<Root> linux(List<Named> candidates) throws IOException {
    List<Root> found = new ArrayList<>();
    List<Root> inside = new ArrayList<>();
    for (Named candidate : candidates) {
      try {
        SystemRoot system = SystemRootFinder.of(objects, reader, candidate, onDisks).find();
        if (system != null) {
          (system.isInside() ? inside : found).add(new Root(candidate, system));
        }
      } catch (LibraryException
          | DamagedException
          | MissingChunkException
          | InvalidObjectException e) {
        if (found.isEmpty()) { // otherwise, a damaged data disk must not hide the system
          throw e;
        }
      }
    }
    found.addAll(inside);
    return found;
  }
}
