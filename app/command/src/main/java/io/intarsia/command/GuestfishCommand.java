package io.intarsia.command;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.terminal.PartitionTypeNames;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The command line that opens a version in guestfish. */
record GuestfishCommand(VersionDetails version) {
  private static final long MAX_BOOT_BYTES = 4L << 30;
  private static final Set<String> UNSUPPORTED =
      Set.of("zfs_member", "ReFS", "storage_spaces_member");

  /** Whether libguestfs may be able to read any of these places. */
  boolean mayRead(List<String> places) {
    return places()
        .filter(place -> places.contains(place.name()))
        .anyMatch(place ->
            place.filesystem() == null || !UNSUPPORTED.contains(place.filesystem().type()));
  }

  /** All disks are attached, because volumes may span them. The options select the store. */
  String text(List<String> options) {
    List<String> words = new ArrayList<>(List.of("intarsia"));
    words.addAll(options);
    words.add("nbd");
    StringBuilder guestfish = new StringBuilder("guestfish --ro --format=raw");
    int sectorBytes = 0;
    for (VersionDetails.DiskDetails disk : version.disks()) {
      String export =
          version.summary().image()
              + "@"
              + version.summary().version()
              + (disk.name().equals("d0") ? "" : "/" + disk.name());
      words.add(export);
      if (disk.sectorBytes() != sectorBytes) {
        sectorBytes = disk.sectorBytes();
        guestfish.append(" --blocksize=").append(sectorBytes == 0 ? 512 : sectorBytes);
      }
      guestfish.append(" -a \"nbd:///").append(export).append("?socket=$unixsocket\"");
    }
    words.add("--run");
    words.add(guestfish + (looksLikeSystem() ? " -i" : ""));
    return ShellQuoting.of(words);
  }

  /**
   * With {@code -i}, guestfish unlocks and mounts the guest's system, but exits if there is none. A
   * system has a root or a boot partition that could be read.
   */
  private boolean looksLikeSystem() {
    return places()
        .anyMatch(place ->
            PartitionTypeNames.text(place.type())
                    .matches("EFI system|BIOS boot|Linux boot|Linux root.*|Windows re.*")
                || place.root()
                || (place.filesystem() != null
                    && place.filesystem().understood()
                    && place.length() <= MAX_BOOT_BYTES));
  }

  private Stream<PartitionDetails> places() {
    return version.disks().stream().flatMap(disk -> disk.partitions().stream());
  }
}
