package io.intarsia.command.lifecycle;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupImages;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.view.AttachedDisks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds each VM's backups by the UUID in their stored definitions. A VM has one image for each name
 * that it has had, and others for its safety backups. Not thread-safe.
 */
public final class RestorePoints {
  private static final Comparator<VersionSummary> BY_TIME =
      Comparator.comparing(version -> Instant.parse(version.created()));

  private final LibraryServices library;
  private final BackupImages backupImages;
  private final Set<String> listedVms = new HashSet<>();
  private final Map<String, Set<String>> listedByImage = new HashMap<>();
  private final Map<String, List<ImageSummary>> imagesByVm = new HashMap<>();

  /** Reads one definition for each image of backups that the backup list does not name. */
  public RestorePoints(LibraryServices library, List<BackupStatus> listed) throws IOException {
    this.library = library;
    this.backupImages = new BackupImages(library.backups());
    for (BackupStatus vm : listed) {
      listedVms.add(vm.uuid());
      String image = vm.lastGood() == null ? vm.image() : vm.lastGood().image();
      listedByImage.computeIfAbsent(image, _ -> new HashSet<>()).add(vm.uuid());
    }
    Predicate<String> mayHoldBackups = backupImages.candidates();
    for (ImageSummary image : library.list()) {
      Set<String> vms = listedByImage.getOrDefault(image.name(), Set.of());
      if (vms.isEmpty() && mayHoldBackups.test(image.name())) {
        String vm = storedVm(image.name(), image.defaultVersion());
        if (!vm.isEmpty()) {
          vms = Set.of(vm);
        } else if (versions(image.name()).stream().anyMatch(RestorePoints::isBackup)) {
          vms = byVm(image.name()).keySet(); // that definition is lost
        }
      }
      vms.forEach(vm -> imagesByVm.computeIfAbsent(vm, _ -> new ArrayList<>()).add(image));
    }
  }

  /** The last name of each VM that has backups but is not in the backup list, by its UUID. */
  public Map<String, String> unlisted() throws IOException {
    Map<String, String> names = new TreeMap<>();
    backupImages.removed(Set.of()).forEach((vm, removed) -> names.put(vm, name(removed.getLast())));
    for (String vm : imagesByVm.keySet()) {
      if (!listedVms.contains(vm)) {
        var newest =
            Collections.max(
                images(vm), Comparator.comparing(image -> Instant.parse(image.created())));
        List<VersionSummary> versions = versions(newest.name());
        names.put(vm, versions.isEmpty() ? newest.name() : name(versions.getLast()));
      }
    }
    names.keySet().removeAll(listedVms);
    return names;
  }

  private static String name(VersionSummary version) {
    return BackupDescription.parse(version.message())
        .map(BackupDescription::vm)
        .orElse(version.image());
  }

  /**
   * The number of versions in a VM's images. It reads nothing, so other versions there count too.
   */
  public int count(String uuid) {
    return images(uuid).stream().mapToInt(ImageSummary::versions).sum();
  }

  /** A VM's backups, newest first. */
  public List<VersionSummary> of(String uuid) throws IOException {
    List<VersionSummary> points = new ArrayList<>();
    for (ImageSummary image : images(uuid)) {
      points.addAll(byVm(image.name()).getOrDefault(uuid, List.of()));
    }
    points.sort(BY_TIME);
    return points.reversed();
  }

  /** The recently removed backups of some VMs, newest first, by UUID. A server reports none. */
  public Map<String, List<VersionSummary>> removed(List<String> uuids) throws IOException {
    Set<String> images = new HashSet<>();
    uuids.forEach(uuid -> images(uuid).forEach(image -> images.add(image.name())));
    Map<String, List<VersionSummary>> removed = new HashMap<>(backupImages.removed(images));
    removed.replaceAll((_, versions) -> versions.stream().sorted(BY_TIME).toList().reversed());
    return removed;
  }

  private List<ImageSummary> images(String uuid) {
    return imagesByVm.getOrDefault(uuid, List.of());
  }

  /** An image may also hold other versions, even backups of other VMs. */
  private Map<String, List<VersionSummary>> byVm(String image) throws IOException {
    List<VersionSummary> versions = versions(image);
    String sole = soleVm(image, versions.stream().filter(RestorePoints::isBackup).toList());
    Map<String, List<VersionSummary>> found = new HashMap<>();
    for (VersionSummary each : versions) {
      String vm = sole != null && isBackup(each) ? sole : storedVm(image, each.version());
      found.computeIfAbsent(vm, _ -> new ArrayList<>()).add(each);
    }
    found.remove("");
    return found;
  }

  /**
   * The VM of all these backups, if their names, the backup list and the first and last definitions
   * agree. That saves reading the others, and also covers those whose definitions are lost.
   */
  private @Nullable String soleVm(String image, List<VersionSummary> backups) throws IOException {
    if (backups.stream().map(RestorePoints::name).distinct().count() != 1) {
      return null;
    }
    Set<String> vms = new HashSet<>(listedByImage.getOrDefault(image, Set.of()));
    if (vms.isEmpty() || !backupImages.isMirror()) {
      vms.add(storedVm(image, backups.getFirst().version()));
      vms.add(storedVm(image, backups.getLast().version()));
      vms.remove("");
    }
    return vms.size() == 1 ? vms.iterator().next() : null;
  }

  private static boolean isBackup(VersionSummary version) {
    return BackupDescription.isBackup(version.message());
  }

  private String storedVm(String image, int version) throws IOException {
    return AttachedDisks.of(library::cat, image).vm(version).toLowerCase(Locale.ROOT);
  }

  private List<VersionSummary> versions(String image) throws IOException {
    try {
      return library.versions(image);
    } catch (NotFoundException e) {
      return List.of(); // it has just been removed
    }
  }
}
