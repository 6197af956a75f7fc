package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.RegionPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Detects disks that end before their partitions do, as after an interrupted download. */
final class Truncation {
  private static final String ADVICE = "; the disk was stored as is, but may be an incomplete copy";
  private static final String PROBLEM = "truncated: data past the end of the disk is missing";

  private final List<String> warnings = new ArrayList<>();
  private final Set<String> truncatedRegions = new HashSet<>();

  Truncation(List<ByteSource> disks, List<PartitionTable> tables, List<RegionPlan> regions) {
    for (int number = 0; number < disks.size(); number++) {
      String disk = disks.size() == 1 ? "the disk" : "disk d" + number;
      long size = disks.get(number).size();
      long needed = tables.get(number).neededBytes();
      if (needed > size) {
        warnings.add(
            "%s is smaller than its partition table requires: %s of %s are missing%s"
                .formatted(disk, SizeText.of(needed - size), SizeText.of(needed), ADVICE));
      }
      for (RegionPlan plan : regions) {
        if (plan.region() instanceof DiskRegion.OfPartition at
            && at.disk() == number
            && at.partition().offset() + at.partition().length() == size
            && plan.files() != null
            && plan.files().fileSystem().isTruncated()) {
          if (needed > size || at.partition().number() == 0) {
            truncatedRegions.add(at.name());
          }
          if (needed <= size && at.partition().number() == 0) {
            warnings.add(disk + " is smaller than the file system on it" + ADVICE);
          }
        }
      }
    }
  }

  boolean isFound() {
    return !warnings.isEmpty();
  }

  /** Adds the warnings, and names the cause instead of the errors that follow from it. */
  CheckInResult explain(CheckInResult result) {
    CheckInResult explained =
        result.withUnderstood(result.understood().stream().map(this::explain).toList());
    for (String warning : warnings) {
      explained = explained.withNote(warning);
    }
    return explained;
  }

  private Understood explain(Understood original) {
    return truncatedRegions.contains(original.place())
        ? new Understood(
            original.disk(),
            original.partition(),
            original.place(),
            original.filesystem(),
            original.files(),
            PROBLEM)
        : original;
  }
}
