package io.intarsia.catalog.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Changes;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChronologyTest {
  /** Each version is NUMBER:PARENT:CREATED:ARRIVED, with times in days, in the order of arrival. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an older backup is pulled, 1:0:1:1 2:1:3:3 3:1:2:4, 1 3 2",
    "a newer backup is pulled, 1:0:1:1 2:1:2:2 3:1:3:4, 1 2 3",
    "two histories interleave, 1:0:1:1 2:1:3:3 3:2:5:5 4:1:2:7 5:4:4:7 6:5:6:7, 1 4 2 5 3 6",
    "a merged history is copied, 1:0:1:9 2:1:3:9 3:1:2:9, 1 3 2",
    "a newer version gets a free lower number, 1:0:1:2 5:1:2:3 6:5:4:4 2:1:5:6, 1 5 6 2",
    "a version comes back, 1:0:1:2 2:1:2:3 3:0:1:4, 1 3 2",
    "the local clock is set back, 1:0:5:5 2:1:7:7 3:1:6:6 4:0:1:1, 1 2 3 4",
    "the local clock was ahead, 1:0:1:1 2:1:900:900 3:1:2:4 4:3:5:6, 1 3 2 4",
    "a remote clock is set back, 1:0:5:6 2:1:7:8 3:2:6:9 4:1:1:10 5:0:0:11, 1 2 3 4 5",
    "a remote clock was ahead, 1:0:1:2 2:1:900:3 3:1:4:5, 1 2 3",
    "a check-in follows a date in the future, 1:0:1:1 2:1:900:2 3:1:3:3, 1 2 3",
  })
  void allQueriesAgreeOnTheOrder(String what, String history, String order)
      throws CatalogException {
    List<VersionId> expected =
        Stream.of(order.split(" ", -1))
            .map(each -> new VersionId(1, Long.parseLong(each)))
            .toList();
    try (Catalog catalog = SqliteCatalog.openInMemory(CatalogCipher.none())) {
      for (String version : history.split(" ", -1)) {
        long[] fields = Stream.of(version.split(":", -1)).mapToLong(Long::parseLong).toArray();
        apply(catalog, added(fields[0], fields[1], fields[2]), fields[3]);
      }
      for (int count = expected.size(); count > 0; count--) {
        List<VersionId> present = expected.subList(0, count);
        assertThat(catalog.versions(1, true)).as(what).map(Version::id).isEqualTo(expected);
        assertThat(catalog.versions(1, false)).map(Version::id).isEqualTo(present);
        assertThat(catalog.newestVersions(1, 9)).map(Version::id).isEqualTo(present.reversed());
        assertThat(catalog.defaults())
            .map(each -> each.version().id())
            .containsExactly(present.getLast());
        apply(catalog, new CatalogChange.VersionRemoved(present.getLast(), day(20)), 20);
      }
    }
  }

  private static CatalogChange added(long number, long parent, long day) {
    return new CatalogChange.VersionAdded(
        new VersionId(1, number),
        "vm",
        "root",
        Changes.fingerprint(day),
        day(day),
        null,
        parent == 0 ? null : new VersionId(1, parent),
        new VersionSizes(0, 0, 0, 0, 0, 0),
        "raw",
        List.of(),
        List.of());
  }

  private static void apply(Catalog catalog, CatalogChange change, long day)
      throws CatalogException {
    long number = catalog.lastRecord() + 1;
    catalog.apply(number, change, new RecordAuthor("root", day(day)), Changes.payload(number));
  }

  private static Instant day(long day) {
    return Changes.START.plus(Duration.ofDays(day));
  }
}
