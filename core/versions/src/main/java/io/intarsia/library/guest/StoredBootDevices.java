package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.bootmenu.BootDevices;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file systems of a version for a boot loader on a given disk.
 *
 * @param byName keyed by the name of the place
 */
record StoredBootDevices(StoredImage image, Map<String, BootDevice> byName, int disk)
    implements BootDevices {

  @Override
  public List<BootDevice> all() {
    return List.copyOf(byName.values());
  }

  @Override
  public List<BootDevice> withUuid(String uuid) {
    return matching(fs -> uuid.equalsIgnoreCase(fs.uuid()));
  }

  @Override
  public List<BootDevice> withLabel(String label) {
    return matching(fs -> label.equals(fs.label()));
  }

  private List<BootDevice> matching(Predicate<FileSystemManifest> test) {
    return image.places().stream()
        .filter(place -> place.fileSystem() != null && test.test(place.fileSystem()))
        .flatMap(place -> Stream.ofNullable(byName.get(place.name())))
        .toList();
  }

  @Override
  public @Nullable BootDevice partition(int number) {
    StoredPlace place = image.partition(disk, number);
    return place == null ? null : byName.get(place.name());
  }

  @Override
  public boolean hasRaid() {
    return image.places().stream().anyMatch(place -> place.name().startsWith("md/"));
  }
}
