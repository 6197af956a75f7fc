package io.intarsia.benchmarks;

import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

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
    try (SeededStore store = new SeededStore(Path.of(args[0]))) {
      Instant now = Instant.now();
      store.setTime(now.minus(Duration.ofDays(VERSIONS)));
      store.checkIn(disk, "base", null, null);
      store.checkIn(disk, "base", null, null);
      List<ScanOutcome> scans = new ArrayList<>();
      for (int i = 0; i < Integer.parseInt(args[2]); i++) {
        String name = "image" + i;
        String uuid = new UUID(0, i).toString();
        for (int version = 1; version <= VERSIONS; version++) {
          store.setTime(now.minus(Duration.ofDays(VERSIONS - version)));
          store.backUp(disk, name, uuid, version == 1 ? new ImageReference("base", 1) : null);
          store
              .library()
              .backups()
              .report(new BackupAttempt(name, uuid, "host", name, version, null));
        }
        scans.add(ScanOutcome.of(new ImageReference(name, VERSIONS), true, findings));
      }
      store.library().reportScan("", scans);
    }
  }
}
