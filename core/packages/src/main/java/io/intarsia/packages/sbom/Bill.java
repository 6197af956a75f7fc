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

/** The contents of the software bill of materials of a version. */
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

  /** A disk, with the hexadecimal SHA-256 of its raw content. */
  public record Disk(String name, String sha256) {}

  /** A deterministic UUID of the version. */
  UUID uuid() {
    return UUID.nameUUIDFromBytes(
        (id + " " + image + "@" + version).getBytes(StandardCharsets.UTF_8));
  }

  /** The packages by their URL; one that is installed at several places is there once. */
  SortedMap<String, List<InstalledPackage>> packages() {
    SortedMap<String, List<InstalledPackage>> packages = new TreeMap<>();
    for (InstalledPackage each : software.packages()) {
      packages
          .computeIfAbsent(PackageUrl.of(each, software.systemOf(each)), _ -> new ArrayList<>())
          .add(each);
    }
    return packages;
  }
}
