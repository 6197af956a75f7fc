package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTooNewException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The schema as numbered migrations. {@code user_version} holds the last one applied, so an
 * up-to-date catalog is recognized by reading one page.
 *
 * @param folder the resource directory of the scripts
 * @param migrations script names; the n-th upgrades from n - 1 to n
 * @param required how many are always applied; the others run when a record needs them, so that
 *     older releases can use the store until then
 */
record Schema(String folder, List<String> migrations, int required) {
  /** "INTC" in the file's header distinguishes a catalog from other SQLite databases. */
  private static final int APPLICATION_ID = 0x494e5443;

  private static final int SCRIPT_LIMIT_BYTES = 1 << 20;

  /** Unlike most pragmas, this one is evaluated each time that its statement runs. */
  static final String NUMBER = "PRAGMA user_version";

  static final Schema CURRENT =
      new Schema(
          "io/intarsia/catalog/sqlite/migrations",
          List.of(
              "V1__images_and_versions.sql",
              "V2__origin.sql",
              "V3__records.sql",
              "V4__live_images.sql",
              "V5__details_and_authors.sql",
              "V6__protected_versions.sql",
              "V7__lost_records.sql",
              "V8__version_status.sql",
              "V9__disk_groups.sql",
              "V10__patch_attempts.sql"),
          3);

  /** The schema that has live images. */
  static final int LIVE_IMAGES = 4;

  /** The schema that has authors of records, and details of images. */
  static final int DETAILS = 5;

  /** The schema in which versions can be protected. */
  static final int PROTECTION = 6;

  /** The schema that lists lost records. */
  static final int LOSSES = 7;

  /** The schema that has the statuses of versions, and automatic pins. */
  static final int STATUSES = 8;

  /** The schema in which live images can be grouped and resized. */
  static final int GROUPS = 9;

  /** The schema that has the attempts and saved options of {@code patch}. */
  static final int ATTEMPTS = 10;

  enum State {
    NEW,
    BEHIND,
    READY
  }

  /** Inspects one snapshot, since another process may be creating the tables. */
  State inspect(Database database) throws CatalogException {
    return database.inSnapshot(() -> inspectWithin(database));
  }

  private State inspectWithin(Database database) throws CatalogException {
    long number = number(database);
    long application = database.number("PRAGMA application_id");
    if (number == 0
        && application == 0
        && database.number("SELECT COUNT(*) FROM sqlite_master") == 0) {
      return State.NEW;
    }
    if (application != APPLICATION_ID || number < 1) {
      throw database.damaged("the file is not a catalog");
    }
    if (number > migrations.size()) {
      throw new CatalogTooNewException(
          "the catalog "
              + database.name()
              + " has schema version "
              + number
              + ", but this program supports only versions up to "
              + migrations.size()
              + "; upgrade Intarsia. If Intarsia is already up to date, the catalog is damaged: run 'intarsia rebuild"
              + " catalog'",
          null);
    }
    return number < required ? State.BEHIND : State.READY;
  }

  static boolean hasDetails(Database database) throws CatalogException {
    return CURRENT.number(database) >= DETAILS;
  }

  /** Number of the last migration that the database has seen. */
  long number(Database database) throws CatalogException {
    return database.number(NUMBER);
  }

  /** Runs the missing migrations in one transaction; another process may just have done so. */
  void complete(Database database) throws CatalogException {
    database.writing(() -> {
      if (inspectWithin(database) != State.READY) {
        migrate(database, required);
      }
      return true;
    });
  }

  /** Runs the missing migrations up to {@code last}, inside the caller's transaction. */
  void migrate(Database database, int last) throws CatalogException {
    for (long next = number(database) + 1; next <= last; next++) {
      database.execute(script(migrations.get((int) next - 1)));
    }
  }

  String script(String migration) {
    String resource = folder + "/" + migration;
    try (@Nullable InputStream in = Schema.class.getClassLoader().getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("missing program resource " + resource);
      }
      return new String(in.readNBytes(SCRIPT_LIMIT_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read a program resource: " + resource, e);
    }
  }
}
