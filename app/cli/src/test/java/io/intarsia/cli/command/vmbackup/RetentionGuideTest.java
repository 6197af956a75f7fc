package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Transcript;
import io.intarsia.cli.command.vmbackup.SimulatedHost.Guest;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/guides/gc.md. */
@Tag("slow")
class RetentionGuideTest {
  private static final List<LocalDate> NIGHTS =
      day("01-29")
          .datesUntil(day("03-12"))
          .filter(night -> !night.equals(day("02-21")) && !night.equals(day("02-22")))
          .toList();

  @TempDir Path home;
  private final UnreliableStores stores = new UnreliableStores();
  private final SimulatedHost host = new SimulatedHost("kvm1", stores);

  @BeforeEach
  void createStore() {
    run("init");
  }

  @Test
  void transcriptShowsWhatTheCommandsPrint() throws Exception {
    Random random = new Random(1);
    byte[] disk = new byte[64 << 10];
    for (LocalDate night : NIGHTS) {
      random.nextBytes(disk);
      setClock(night, 4);
      run("checkin", Files.write(home.resolve("web.raw"), disk).toString(), "web");
    }
    new Transcript("docs/guides/gc.md", home).mask("[\\d.]+ ([KM]iB)", "N $1").checkRest();
  }

  @Test
  void thePackagedPolicyKeepsTheBackupsThatTheTextNames() throws IOException {
    List<String> policy =
        Files.readAllLines(Path.of("src/package/nightly.toml")).stream()
            .filter(line -> line.matches("(keep-|time-zone|manual-days).*"))
            .toList();
    Path file = home.resolve("nightly.toml");
    Files.writeString(file, "verify = false\n" + String.join("\n", policy));
    host.guests.put(SimulatedHost.vm("web"), new Guest(new byte[4096], true));

    Map<LocalDate, String> kept = new HashMap<>();
    for (LocalDate night : NIGHTS) {
      setClock(night, 4);
      int status = host.job(new NightlySettings(file, null, environment())).run().status();
      assertThat(status).as("%s", host.log).isZero();
      kept.put(night, backupDates());
      if (night.equals(day("01-31")) || night.equals(day("02-10"))) {
        setClock(night, 12);
        run("backup", "web");
      }
    }

    assertThat(kept.get(day("02-24"))).contains("02-10");
    assertThat(kept.get(day("02-25"))).doesNotContain("02-10");
    assertThat(kept.get(day("02-27")))
        .isEqualTo("01-31 01-31 02-01 02-08 02-15 02-19 02-20 02-23 02-24 02-25 02-26 02-27");
    assertThat(kept.get(day("03-01"))).contains("02-01");
    assertThat(kept.get(day("03-02"))).doesNotContain("02-01", "02-08");
    assertThat(kept.get(day("03-11")))
        .isEqualTo("01-31 01-31 02-20 02-28 03-01 03-05 03-06 03-07 03-08 03-09 03-10 03-11");
  }

  private static LocalDate day(String monthAndDay) {
    return LocalDate.parse("2026-" + monthAndDay);
  }

  private void setClock(LocalDate day, int hour) {
    stores.start(day.atTime(hour, 0).toInstant(ZoneOffset.UTC), Long.MAX_VALUE);
  }

  private Map<String, String> environment() {
    return Map.of("INTARSIA_STORE", home.resolve(".intarsia").toString(), "HOME", home.toString());
  }

  private void run(String... words) {
    int status = host.run(List.of(words), environment(), _ -> {}, host.log::add);
    assertThat(status).as("%s", host.log).isZero();
  }

  private String backupDates() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      return String.join(
          " ", library.versions("web").stream().map(it -> it.created().substring(5, 10)).toList());
    }
  }
}
