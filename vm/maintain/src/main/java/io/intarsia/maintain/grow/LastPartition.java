package io.intarsia.maintain.grow;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendTool;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Extends a partition to the end of its disk with sfdisk, which also moves the backup GPT. */
record LastPartition(Backend backend, String disk) {
  static final BackendTool SFDISK = new BackendTool("sfdisk", HostPackage.SFDISK, 0);

  /** What alignment and the backup GPT may leave unused at the end of a disk. */
  static final long SLACK_BYTES = 2 << 20;

  private static final long SECTOR_BYTES = 512;
  private static final Set<String> EXTENDED = Set.of("5", "f", "85");
  private static final Pattern ENTRY =
      Pattern.compile("(?m)(\\d+) : start= *(\\d+), size= *(\\d+), type=([\\w-]+)");

  private record Entry(String number, long offsetBytes, long lengthBytes, String type) {
    boolean contains(long offset) {
      return offsetBytes <= offset && offset < offsetBytes + lengthBytes;
    }
  }

  /** Extends the partition at an offset of the disk, and returns its new length in bytes. */
  long extend(long diskBytes, long offsetBytes) throws IOException {
    List<Entry> entries = entries();
    Entry before = find(entries, offsetBytes);
    for (Entry each : entries) {
      if (EXTENDED.contains(each.type) && each.contains(offsetBytes)) {
        extend(each);
      }
    }
    extend(before);
    long lengthBytes = find(entries(), offsetBytes).lengthBytes;
    if (lengthBytes < before.lengthBytes || offsetBytes + lengthBytes < diskBytes - SLACK_BYTES) {
      throw new LibraryException(
          "sfdisk could not extend partition " + before.number + " to the end of the disk");
    }
    return lengthBytes;
  }

  private void extend(Entry entry) throws IOException {
    SFDISK.run(
        backend,
        ",+\n",
        "--quiet",
        "--no-reread",
        "--no-tell-kernel",
        "--wipe=never",
        "--wipe-partitions=never",
        "-N",
        entry.number,
        disk);
  }

  private static Entry find(List<Entry> entries, long offsetBytes) throws LibraryException {
    return entries.stream()
        .filter(each -> each.offsetBytes == offsetBytes)
        .findAny()
        .orElseThrow(() ->
            new LibraryException(
                "sfdisk cannot find the last partition; only intact partition tables with"
                    + " 512-byte sectors can be changed"));
  }

  private List<Entry> entries() throws IOException {
    return ENTRY
        .matcher(SFDISK.run(backend, "", "--dump", disk))
        .results()
        .map(entry ->
            new Entry(
                entry.group(1),
                Long.parseLong(entry.group(2)) * SECTOR_BYTES,
                Long.parseLong(entry.group(3)) * SECTOR_BYTES,
                entry.group(4)))
        .toList();
  }
}
