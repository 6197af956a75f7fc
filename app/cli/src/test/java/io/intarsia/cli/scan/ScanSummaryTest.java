package io.intarsia.cli.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.maintain.scan.ScanSummary;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScanSummaryTest {
  @Test
  void reportsALargeScanToAServer(@TempDir Path home) throws IOException {
    ScanSummary tally = new ScanSummary();
    List<String> findings = IntStream.range(0, 2500).mapToObj(i -> "finding " + i).toList();
    for (int i = 0; i < 100; i++) {
      tally.add(new ImageReference("image" + i, 1), findings, true);
    }
    List<Integer> many =
        IntStream.range(0, 90_000).map(i -> Integer.MIN_VALUE + i).boxed().toList();
    tally.add(
        new ScanOutcome(new ImageReference("image99", 1), false, 90_000, List.of(), many, many));
    Path socket = home.resolve("socket");
    try (LocalServices library =
        LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16))) {
      Path disk = Files.write(home.resolve("disk"), new byte[4096]);
      library.checkIn(CheckInRequest.of(disk, "image0"), Progress.none());
      library.checkIn(CheckInRequest.of(disk, "image99"), Progress.none());
      try (LibraryServer _ =
              LibraryServer.start(
                  library,
                  ServerSettings.ofSocket(socket),
                  _ -> Principal.ofProcess(),
                  _ -> {},
                  null);
          LibraryServices remote = RemoteLibrary.open(socket)) {
        tally.report(remote, "", Assertions::fail);
      }
      assertThat(LocalServices.of(library).findings().list())
          .map(ScanFindings::count)
          .containsExactly(2500, 90_000);
    }
  }
}
