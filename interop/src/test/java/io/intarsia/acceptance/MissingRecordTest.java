package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A missing record or another store's catalog never hides a version or lets gc delete live data.
 * Repair restores the record.
 */
@Tag("slow")
class MissingRecordTest {
  private static final int STATUS_DAMAGED = 3;

  @TempDir Path directory = Path.of("");
  private Cli cli = Cli.at(Path.of(""));

  @BeforeEach
  void checkIn() throws IOException {
    cli = Cli.create(directory.resolve("store"));
    for (int i = 1; i <= 3; i++) {
      cli.good("checkin", image(i), "image" + i);
    }
  }

  private Path image(int number) throws IOException {
    return Images.random(directory.resolve("raw" + number), number, 300_000);
  }

  private Path record(int number) {
    return cli.store().resolve("records").resolve(String.format("%016d.rec", number));
  }

  private void deleteWithCopy(int number) throws IOException {
    Files.delete(record(number));
    Files.delete(record(number).resolveSibling(String.format("%016d-copy", number)));
  }

  private void assertReportsDamage(String expected, Object... args) {
    Cli.Outcome outcome = cli.run(args);
    assertThat(outcome.err() + new String(outcome.out(), StandardCharsets.UTF_8))
        .contains(expected);
    assertThat(outcome.status()).isEqualTo(STATUS_DAMAGED);
  }

  private void assertRepairs(String... expected) {
    assertThat(new String(cli.good("repair"), StandardCharsets.UTF_8))
        .contains(expected)
        .contains("has been restored from the catalog", "all damage was repaired");
    cli.good("verify");
  }

  private void assertAllCheckOut() throws IOException {
    Path out = directory.resolve("out");
    for (int i = 1; i <= 3; i++) {
      cli.good("checkout", "image" + i, out);
      assertThat(Files.mismatch(image(i), out)).isEqualTo(-1);
      Files.delete(out);
    }
  }

  @Test
  void reportsAndRepairsMissingRecord() throws IOException {
    deleteWithCopy(1);
    assertReportsDamage("records/0000000000000001.rec", "verify");
    assertReportsDamage("records/0000000000000001.rec", "rebuild", "catalog");
    assertAllCheckOut();
    cli.good("gc"); // the catalog knows all versions
    assertAllCheckOut();
    assertRepairs("records/0000000000000001.rec was missing");
    cli.good("rebuild", "catalog");
    assertAllCheckOut();
  }

  @Test
  void reportsMissingRecordWithoutCatalog() throws IOException {
    byte[] record = Files.readAllBytes(record(1));
    deleteWithCopy(1);
    Files.delete(cli.store().resolve("catalog.db"));
    assertReportsDamage("records/0000000000000001.rec", "list");
    assertReportsDamage("records/0000000000000001.rec", "gc");
    Files.write(record(1), record);
    assertAllCheckOut();
    cli.good("verify");

    deleteWithCopy(1);
    Files.delete(cli.store().resolve("catalog.db"));
    assertReportsDamage("has discarded nothing", "repair");
    assertThat(record(1)).doesNotExist();
    assertReportsDamage("has now been discarded", "repair", "--accept-lost-records");
    cli.good("repair", "--accept-lost-records");
    cli.good("verify");
  }

  @Test
  void missingLastRecordStopsCheckInsAndGc() throws IOException {
    deleteWithCopy(3);
    assertReportsDamage("records/0000000000000003.rec", "verify");
    assertReportsDamage("records/0000000000000003.rec", "rebuild", "catalog");
    assertReportsDamage("records/0000000000000003.rec", "gc");
    assertReportsDamage("records/0000000000000003.rec", "checkin", image(4), "image4");
    assertAllCheckOut();
    assertRepairs("records/0000000000000003.rec was missing");
    cli.good("checkin", image(4), "image4");
    assertAllCheckOut();
  }

  @Test
  void catalogOfAnotherStoreIsRefused() throws IOException {
    Cli other = Cli.create(directory.resolve("other"));
    for (int i = 1; i <= 4; i++) {
      other.good("checkin", image(i), "image");
      other.good("remove", "image@" + i);
    }
    Path catalog = cli.store().resolve("catalog.db");
    Files.delete(catalog);
    Files.copy(other.store().resolve("catalog.db"), catalog);
    assertReportsDamage("another store", "gc");
    assertReportsDamage("another store", "verify");
    cli.good("rebuild", "catalog");
    assertAllCheckOut();
    cli.good("gc");
    assertAllCheckOut();
    cli.good("verify");
  }
}
