package io.intarsia.packages.sbom;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a bill of materials tells of a version of an image.
 *
 * @param image its name
 * @param id of the version
 * @param created when the version was stored
 */
public record Bill(
    String image,
    int version,
    String id,
    Instant created,
    List<Disk> disks,
    InstalledSoftware software) {
  public Bill {
    created = created.truncatedTo(ChronoUnit.SECONDS);
    disks = List.copyOf(disks);
  }

  /**
   * A disk of the version.
   *
   * @param sha256 of its raw content, hexadecimal
   */
  public record Disk(String name, String sha256) {}

  /** The same for the same version, and for no other. */
  UUID uuid() {
    return UUID.nameUUIDFromBytes(
        (id + " " + image + "@" + version).getBytes(StandardCharsets.UTF_8));
  }

  /** The packages by their URL; one that is installed at several places is there once. */
  SortedMap<String, List<InstalledPackage>> packages() {
    SortedMap<String, List<InstalledPackage>> packages = new TreeMap<>();
    for (InstalledPackage each : software.packages()) {
      packages
          .computeIfAbsent(PackageUrl.of(each, software.system()), _ -> new ArrayList<>())
          .add(each);
    }
    return packages;
  }
}
