package io.intarsia.catalog.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTooNewException;
import io.intarsia.catalog.CatalogTooOldException;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.Changes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New, current, older and newer catalogs, and files that are not catalogs. */
class SchemaTest {
  /** The schema of a hypothetical next release, with one more migration. */
  private static final Schema NEXT =
      new Schema(
          "io/intarsia/catalog/sqlite/testmigrations",
          List.of("V1__seen.sql", "V2__seen.sql", "V3__seen.sql", "V4__next.sql"),
          4);

  @TempDir Path folder;

  @Test
  void createsSingleFileInWalMode() throws IOException {
    Path file = folder.resolve("catalog.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
    }
    assertThat(folder).isDirectoryContaining("glob:**catalog.db");
    assertThat(FilesIn.names(folder)).containsExactly("catalog.db");
    try (Database database = new Opening(file, Schema.CURRENT, CatalogCipher.none()).forWriting();
        Rows rows = database.query("PRAGMA journal_mode")) {
      rows.next();
      assertThat(rows.text(1)).isEqualTo("wal");
      assertThat(Schema.CURRENT.number(database)).isEqualTo(3);
    }
  }

  @Test
  void acceptsUriCharactersInFileName() throws IOException {
    Path file = folder.resolve("a ?mode=ro&cache=shared#%41\u00e9.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
    }
    assertThat(FilesIn.names(folder)).containsExactly(file.getFileName().toString());
  }

  @Test
  void upgradePreservesContents() throws IOException {
    Path file = folder.resolve("catalog.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
    }
    assertThatThrownBy(() -> new Opening(file, NEXT, CatalogCipher.none()).forReading())
        .isInstanceOf(CatalogTooOldException.class);
    try (Database database = new Opening(file, NEXT, CatalogCipher.none()).forWriting()) {
      assertThat(NEXT.inspect(database)).isEqualTo(Schema.State.READY);
      assertThat(database.number("SELECT COUNT(*) FROM tag")).isZero();
      assertThat(Images.select(database, "ORDER BY i.name")).hasSize(1);
    }
    new Opening(file, NEXT, CatalogCipher.none()).forReading().close();
    assertThat(FilesIn.names(folder)).containsExactly("catalog.db");
  }

  @Test
  void backfillsRecordPayloadsAfterUpgrade() throws IOException {
    Path file = folder.resolve("catalog.db");
    Schema before =
        new Schema(Schema.CURRENT.folder(), Schema.CURRENT.migrations().subList(0, 2), 2);
    try (Database database = new Opening(file, before, CatalogCipher.none()).forWriting()) {
      ChangeApplier applier = new ChangeApplier(database);
      applier.apply(1, Changes.added(1, 1, "web"), null);
      applier.apply(2, Changes.added(1, 2, "web"), null);
    }
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      assertThat(catalog.keepsAllRecords()).isFalse();
      assertThat(catalog.record(1)).isNull();
      catalog.keepRecord(2, Changes.payload(2));
      catalog.keepRecord(2, Changes.payload(2));
      assertThat(catalog.keepsAllRecords()).isFalse();
      assertThat(catalog.apply(3, Changes.added(1, 3, "web"), Changes.payload(3))).isTrue();
      catalog.keepRecord(1, Changes.payload(1));
      assertThat(catalog.keepsAllRecords()).isTrue();
      assertThatThrownBy(() -> catalog.keepRecord(4, Changes.payload(4)))
          .isInstanceOf(IllegalArgumentException.class);
      catalog.checkIntegrity();
      try (SqliteCatalog rebuilt = SqliteCatalog.openInMemory(CatalogCipher.none())) {
        for (long number = 1; number <= 3; number++) {
          assertThat(catalog.record(number)).isEqualTo(Changes.payload(number));
          rebuilt.apply(number, Changes.added(1, number, "web"), Changes.payload(number));
        }
        assertThat(catalog.firstDifference(rebuilt)).isNull();
      }
    }
  }

  /** A release that predates live images rejects schema 4. */
  @Test
  void staysReadableByOlderReleasesUntilFirstLiveImage() throws IOException {
    Path file = folder.resolve("catalog.db");
    Schema released =
        new Schema(Schema.CURRENT.folder(), Schema.CURRENT.migrations().subList(0, 3), 3);
    CatalogChange live =
        new CatalogChange.LiveCreated("vm", "alice", Changes.START, 1, new byte[0], null, null);
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
      catalog.check(live);
      new Opening(file, released, CatalogCipher.none()).forWriting().close();
      catalog.apply(2, live, Changes.payload(2));
    }
    assertThatThrownBy(() -> new Opening(file, released, CatalogCipher.none()).forReading())
        .isInstanceOf(CatalogTooNewException.class);
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_ONLY, CatalogCipher.none())) {
      assertThat(catalog.liveImages()).hasSize(1);
    }
  }

  /** A release that supports live images but not authors rejects schema 5. */
  @Test
  void staysReadableByOlderReleasesUntilFirstRecordAuthor() throws IOException {
    Path file = folder.resolve("catalog.db");
    Schema released =
        new Schema(Schema.CURRENT.folder(), Schema.CURRENT.migrations().subList(0, 4), 3);
    CatalogChange locked = new CatalogChange.ImageLocked(1, true, null);
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
      catalog.apply(2, locked, Changes.payload(2));
      new Opening(file, released, CatalogCipher.none()).forWriting().close();
      catalog.apply(3, locked, Changes.author(3), Changes.payload(3));
    }
    assertThatThrownBy(() -> new Opening(file, released, CatalogCipher.none()).forReading())
        .isInstanceOf(CatalogTooNewException.class);
  }

  /** The live image table may exist in only one of the two catalogs. */
  @Test
  void takeOverReplacesLiveImages() throws IOException {
    Path rebuilt = folder.resolve("rebuilt.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(rebuilt, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(
          1,
          new CatalogChange.LiveCreated("vm", "alice", Changes.START, 1, new byte[0], null, null),
          Changes.payload(1));
    }
    Path target = folder.resolve("catalog.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(target, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.takeOver(rebuilt);
      assertThat(catalog.liveImages()).hasSize(1);
      Path older = folder.resolve("older.db");
      SqliteCatalog.open(older, Catalogs.Mode.READ_WRITE, CatalogCipher.none()).close();
      catalog.takeOver(older);
      assertThat(catalog.liveImages()).isEmpty();
    }
  }

  @Test
  void concurrentUpgradesAllSucceed() throws Exception {
    Path file = folder.resolve("catalog.db");
    SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none()).close();
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      List<Future<Schema.State>> states = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        states.add(
            threads.submit(() -> {
              try (Database database = new Opening(file, NEXT, CatalogCipher.none()).forWriting()) {
                return NEXT.inspect(database);
              }
            }));
      }
      for (Future<Schema.State> state : states) {
        assertThat(state.get()).isEqualTo(Schema.State.READY);
      }
    }
  }

  @Test
  void rejectsNewerSchemaWithoutModifyingFile() throws IOException {
    Path file = folder.resolve("catalog.db");
    try (Database database = new Opening(file, Schema.CURRENT, CatalogCipher.none()).forWriting()) {
      database.execute("PRAGMA user_version = 11");
    }
    byte[] before = Files.readAllBytes(file);
    for (Catalogs.Mode mode : Catalogs.Mode.values()) {
      assertThatThrownBy(() -> SqliteCatalog.open(file, mode, CatalogCipher.none()))
          .isInstanceOf(CatalogTooNewException.class)
          .hasMessageContaining("schema version 11");
    }
    assertThat(Files.readAllBytes(file)).isEqualTo(before);
  }

  @Test
  void rejectsFilesThatAreNotCatalogs() throws IOException {
    Path text = Files.writeString(folder.resolve("text"), "not a database, ".repeat(1000));
    Path other = folder.resolve("other.db");
    try (Database database =
        new Opening(other, Schema.CURRENT, CatalogCipher.none()).forWriting()) {
      database.execute("PRAGMA application_id = 7");
    }
    for (Catalogs.Mode mode : Catalogs.Mode.values()) {
      for (Path file : List.of(text, other)) {
        assertThatThrownBy(() -> SqliteCatalog.open(file, mode, CatalogCipher.none()))
            .isInstanceOf(CatalogDamagedException.class)
            .hasMessageContaining("intarsia rebuild catalog")
            .hasMessageContaining(file.toString());
      }
    }
    assertThat(text).content().startsWith("not a database");
  }

  @Test
  void readOnlyOpenDoesNotCreateCatalog() throws IOException {
    Path file = folder.resolve("catalog.db");
    assertThatThrownBy(
            () -> SqliteCatalog.open(file, Catalogs.Mode.READ_ONLY, CatalogCipher.none()))
        .isInstanceOf(CatalogException.class)
        .hasMessageContaining("image catalog is missing");
    assertThat(file).doesNotExist();
    Files.createFile(file);
    assertThatThrownBy(
            () -> SqliteCatalog.open(file, Catalogs.Mode.READ_ONLY, CatalogCipher.none()))
        .isInstanceOf(CatalogTooOldException.class);
    assertThatThrownBy(() ->
            SqliteCatalog.open(
                folder.resolve("no/catalog.db"), Catalogs.Mode.READ_WRITE, CatalogCipher.none()))
        .isExactlyInstanceOf(CatalogException.class);
  }

  @Test
  void replacesCorruptCatalogWithRebuiltOne() throws IOException {
    Path target = Files.writeString(folder.resolve("catalog.db"), "damaged");
    Files.writeString(folder.resolve("catalog.db-wal"), "left behind");
    Path rebuilt = folder.resolve("rebuilt.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(rebuilt, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
      assertThatThrownBy(() -> Replacement.replace(target, rebuilt))
          .isInstanceOf(CatalogException.class)
          .hasMessageContaining("was not closed");
    }
    Replacement.replace(target, rebuilt);
    assertThat(FilesIn.names(folder)).containsExactly("catalog.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(target, Catalogs.Mode.READ_ONLY, CatalogCipher.none())) {
      assertThat(catalog.lastRecord()).isEqualTo(1);
    }
  }

  @Test
  void openConnectionSeesRebuiltCatalog() throws IOException {
    Path target = folder.resolve("catalog.db");
    Path rebuilt = folder.resolve("rebuilt.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(rebuilt, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.apply(1, Changes.added(1, 1, "web"), Changes.payload(1));
      catalog.apply(2, Changes.added(1, 2, "web"), Changes.payload(2));
    }
    try (SqliteCatalog open =
        SqliteCatalog.open(target, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      open.apply(1, Changes.added(1, 1, "wrong"), Changes.payload(1));
      try (SqliteCatalog other =
          SqliteCatalog.open(target, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
        other.takeOver(rebuilt);
      }
      assertThat(open.lastRecord()).isEqualTo(2);
      open.apply(3, Changes.added(1, 3, "web"), Changes.payload(3));
    }
    Files.delete(rebuilt);
    assertThat(FilesIn.names(folder)).containsExactly("catalog.db");
    try (SqliteCatalog catalog =
        SqliteCatalog.open(target, Catalogs.Mode.READ_ONLY, CatalogCipher.none())) {
      catalog.checkIntegrity();
      assertThat(catalog.lastRecord()).isEqualTo(3);
      assertThat(catalog.images().getFirst().name()).isEqualTo("web");
    }
  }
}
