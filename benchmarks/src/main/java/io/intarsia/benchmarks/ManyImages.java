package io.intarsia.benchmarks;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a store in which much needs attention. Each image has five versions on an old base, is the
 * backup of a VM, and has 200 findings of a scan.
 */
public final class ManyImages {
  private static final int VERSIONS = 5;
  private static final int FINDINGS = 200;

  private ManyImages() {}

  /** Takes the store's directory, the file of a small disk, and how many images. */
  public static void main(String[] args) throws IOException {
    Path disk = Path.of(args[1]);
    List<String> findings =
        IntStream.range(0, FINDINGS).mapToObj(i -> "CVE-2026-" + i + " in openssl").toList();
    try (Library library = Libraries.create(Path.of(args[0]), 64 << 10)) {
      checkIn(library, disk, "base", null);
      checkIn(library, disk, "base", null);
      List<ScanOutcome> scans = new ArrayList<>();
      for (int i = 0; i < Integer.parseInt(args[2]); i++) {
        String name = "image" + i;
        for (int version = 1; version <= VERSIONS; version++) {
          checkIn(library, disk, name, version == 1 ? new ImageReference("base", 1) : null);
        }
        library
            .backups()
            .report(
                new BackupAttempt(name, new UUID(0, i).toString(), "host", name, VERSIONS, null));
        scans.add(ScanOutcome.of(new ImageReference(name, VERSIONS), true, findings));
      }
      library.reportScan("", scans);
    }
  }

  private static void checkIn(
      Library library, Path disk, String name, @Nullable ImageReference base) throws IOException {
    library.checkIn(
        new CheckInRequest(
            disk, name, null, base, FreeSpace.KEEP, Set.of(), true, List.of(), null, false, false),
        Progress.none());
  }
}
