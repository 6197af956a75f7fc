package io.intarsia.catalog.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTooNewException;
import io.intarsia.catalog.CatalogTooOldException;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.Changes;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corruption must either be detected or leave the catalog's contents unchanged. */
@Tag("slow")
class DamageTest {
  private static final long SEED = 20260102;
  private static final int FLIPS = Boolean.getBoolean("intarsia.long") ? 800 : 160;
  private static final String STORE = "0123456789abcdef0123456789abcdef";
  private static final byte[] OBJECT = Changes.fingerprint(1);

  @TempDir Path folder;
  private Path file;
  private byte[] intact;
  private List<String> content;

  @BeforeEach
  void makeCatalog() throws IOException {
    file = folder.resolve("catalog.db");
    List<CatalogChange> changes = new Changes(new Random(SEED)).next(40);
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_WRITE, CatalogCipher.none())) {
      catalog.requireStore(STORE, Catalogs.Mode.READ_WRITE);
      for (int i = 0; i < changes.size(); i++) {
        catalog.apply(i + 1, changes.get(i), Changes.author(i + 1), Changes.payload(i + 1));
      }
      catalog.putDigest(OBJECT, OBJECT);
      content = Changes.dump(catalog);
    }
    intact = Files.readAllBytes(file);
  }

  @Test
  void bitFlipsAreDetectedOrHarmless() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random random = new Random(seed);
    int detected = 0;
    for (int i = 0; i < FLIPS; i++) {
      byte[] damaged = intact.clone();
      int offset = i < 100 ? i : random.nextInt(intact.length);
      damaged[offset] ^= (byte) (1 << random.nextInt(8));
      if (isDetected(damaged, "bit flipped at " + offset)) {
        detected++;
      }
    }
    assertThat(detected).isGreaterThan(FLIPS / 20);
  }

  @Test
  void detectsTruncation() throws IOException {
    int step = Boolean.getBoolean("intarsia.long") ? 509 : 3001;
    for (int length = 1; length < intact.length; length += step) {
      byte[] damaged = Arrays.copyOf(intact, length);
      assertThat(isDetected(damaged, "truncated to " + length)).as("length %d", length).isTrue();
    }
  }

  @Test
  void detectsZeroedPages() throws IOException {
    for (int page = 0; page < intact.length / 4096; page++) {
      byte[] damaged = intact.clone();
      Arrays.fill(damaged, page * 4096, (page + 1) * 4096, (byte) 0);
      assertThat(isDetected(damaged, "zeroed page " + page)).as("page %d", page).isTrue();
    }
  }

  @Test
  void detectsModifiedRecordPayload() throws IOException {
    try (Database database = new Opening(file, Schema.CURRENT, CatalogCipher.none()).forWriting()) {
      database.updateOne("UPDATE record SET payload = ? WHERE number = 7", Changes.payload(8));
    }
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_ONLY, CatalogCipher.none())) {
      assertThat(catalog.record(8)).isEqualTo(Changes.payload(8));
      assertThatThrownBy(() -> catalog.record(7)).isInstanceOf(CatalogDamagedException.class);
      assertThatThrownBy(catalog::checkIntegrity).isInstanceOf(CatalogDamagedException.class);
    }
  }

  /**
   * Results may be incomplete before the integrity check, but errors must be catalog exceptions.
   */
  private static void runAllQueries(Catalog catalog) throws CatalogException {
    catalog.lastRecord();
    catalog.nextImageId();
    catalog.totals();
    catalog.roots();
    catalog.keepsAllRecords();
    for (long record = 1; record <= 40; record++) {
      catalog.record(record);
      catalog.author(record);
    }
    for (Image image : catalog.images()) {
      catalog.image(image.name());
      catalog.nextVersionNumber(image.id());
      for (Version version : catalog.versions(image.id(), true)) {
        catalog.children(version.id());
        for (VersionFileSystem fileSystem : catalog.fileSystems(version.id())) {
          catalog.newestVersionsWithFileSystem(String.valueOf(fileSystem.uuid()), 2);
        }
      }
    }
  }

  /** Whether the damage was detected; fails if undetected damage changed the contents. */
  private boolean isDetected(byte[] damaged, String what) throws IOException {
    Files.write(file, damaged);
    Files.deleteIfExists(Path.of(file + "-wal"));
    Files.deleteIfExists(Path.of(file + "-shm"));
    try (SqliteCatalog catalog =
        SqliteCatalog.open(file, Catalogs.Mode.READ_ONLY, CatalogCipher.none())) {
      catalog.requireStore(STORE, Catalogs.Mode.READ_ONLY);
      runAllQueries(catalog);
      catalog.checkIntegrity();
      assertThat(Changes.dump(catalog)).as(what).isEqualTo(content);
      assertThat(catalog.digest(OBJECT)).as(what).isEqualTo(OBJECT);
      return false;
    } catch (CatalogDamagedException e) {
      assertThat(e).hasMessageContaining("intarsia rebuild catalog");
      return true;
    } catch (CatalogTooNewException | CatalogTooOldException e) {
      return true;
    } catch (CatalogException e) {
      return fail(what, e);
    }
  }
}
