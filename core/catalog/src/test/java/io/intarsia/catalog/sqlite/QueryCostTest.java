package io.intarsia.catalog.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Changes;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.ProgressHandler;

/** The cost, in SQLite VM steps, of the queries that check-ins and listings use. */
@Tag("slow")
class QueryCostTest {
  private final Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
  private final Database database = new Database(connection, "test", CatalogCipher.none(), null);
  private final Catalog catalog = new SqliteCatalog(database);
  private long steps;

  QueryCostTest() throws SQLException, CatalogException {
    Schema.CURRENT.complete(database);
  }

  @AfterEach
  void close() throws CatalogException {
    catalog.close();
  }

  @Test
  void queryCostIsIndependentOfVersionCount() throws Exception {
    VersionSummaries.create(database);
    addVersions(1100);
    long baseline = stepsOfEverydayQueries();
    addVersions(1100);
    assertThat(baseline).isPositive();
    assertThat(stepsOfEverydayQueries()).isLessThan(baseline + 100);
  }

  @Test
  void summariesDoNotChangeQueryResults() throws Exception {
    List<CatalogChange> changes = new Changes(new Random(1)).next(400);
    try (Catalog summarized = SqliteCatalog.openInMemory(CatalogCipher.none())) {
      for (CatalogChange change : changes) {
        List<?> roots = rootsAsText();
        long stamp = catalog.rootsStamp();
        apply(catalog, change);
        apply(summarized, change);
        assertThat(summarized.rootsStamp()).isEqualTo(catalog.rootsStamp());
        assertThat(catalog.rootsStamp() == stamp).isEqualTo(rootsAsText().equals(roots));
      }
      assertThat(summarized.images()).isEqualTo(catalog.images());
      VersionSummaries.create(database);
      assertThat(catalog.images()).isEqualTo(summarized.images());
    }
    for (Image image : catalog.images()) {
      assertThat(catalog.versions(image.id(), false)).hasSize((int) image.versionCount());
    }
  }

  @Test
  void detectsCorruptSummary() throws Exception {
    VersionSummaries.create(database);
    addVersions(3);
    database.execute("UPDATE version_summary SET versions = 2");
    assertThatThrownBy(catalog::images).isInstanceOf(CatalogDamagedException.class);
    database.execute("UPDATE version_summary SET row_check = row_check - 1");
    assertThatThrownBy(catalog::checkIntegrity).isInstanceOf(CatalogDamagedException.class);
  }

  private List<String> rootsAsText() throws CatalogException {
    return catalog.roots().stream()
        .map(root -> root.id() + HexFormat.of().formatHex(root.manifest()))
        .toList();
  }

  private long stepsOfEverydayQueries() throws SQLException, CatalogException {
    steps = 0;
    ProgressHandler.setHandler(
        connection,
        1,
        new ProgressHandler() {
          @Override
          protected int progress() {
            steps++;
            return 0;
          }
        });
    assertThat(catalog.keepsAllRecords()).isTrue();
    assertThat(catalog.image("vm")).isNotNull();
    assertThat(catalog.images()).hasSize(1);
    assertThat(catalog.defaults()).hasSize(1);
    assertThat(catalog.newestVersions(1, 5)).hasSize(5);
    assertThat(catalog.newestVersionsWithFileSystem("uuid", 5)).hasSize(5);
    assertThat(catalog.versionsWithManifest(Changes.added(1, 7, "vm").manifest())).hasSize(1);
    assertThat(catalog.rootsStamp()).isNotZero();
    addVersions(1);
    apply(
        catalog,
        new CatalogChange.VersionRemoved(
            new VersionId(1, catalog.nextVersionNumber(1) - 1), Changes.START));
    ProgressHandler.clearHandler(connection);
    return steps;
  }

  private void addVersions(int count) throws CatalogException {
    for (int i = 0; i < count; i++) {
      VersionAdded plain = Changes.added(1, catalog.nextVersionNumber(1), "vm");
      apply(
          catalog,
          new VersionAdded(
              plain.id(),
              "vm",
              plain.owner(),
              plain.manifest(),
              plain.created(),
              null,
              null,
              plain.sizes(),
              "raw",
              List.of(new VersionFileSystem(0, "p1", "ext4", "uuid", 1)),
              List.of()));
    }
  }

  private static void apply(Catalog catalog, CatalogChange change) throws CatalogException {
    long number = catalog.lastRecord() + 1;
    catalog.apply(number, change, Changes.payload(number));
  }
}
