package io.intarsia.packages.rpm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A database of rpm, in whichever of its formats. */
public final class RpmDatabase {
  /**
   * Where a system may have its database, in order of preference. The formats are SQLite, ndb and
   * Berkeley DB; a system that changed from one to another may have two.
   */
  public static final List<String> PATHS =
      Stream.of("/var/lib/rpm/", "/usr/lib/sysimage/rpm/", "/usr/share/rpm/")
          .flatMap(directory ->
              Stream.of("rpmdb.sqlite", "Packages.db", "Packages").map(directory::concat))
          .toList();

  /** Headers of the largest packages take a few mebibytes. */
  static final int MAX_HEADER_BYTES = 32 << 20;

  private static final int MAGIC_BYTES = 16;

  private RpmDatabase() {}

  /** Reads all packages; {@code log} is SQLite's {@code -wal} file, if any. */
  public static void read(ByteSource database, @Nullable ByteSource log, PackageSink packages)
      throws IOException {
    visit(database, log, header -> packages.add(new RpmPackage(header).summary()));
  }

  /** Like {@link #read}, but keeps the complete header of each package in memory. */
  public static List<RpmPackage> packages(ByteSource database, @Nullable ByteSource log)
      throws IOException {
    List<RpmPackage> packages = new ArrayList<>();
    visit(database, log, header -> packages.add(new RpmPackage(header)));
    return packages;
  }

  /** Visits the files that have one of these names. */
  public static void listFiles(
      ByteSource database,
      @Nullable ByteSource log,
      Set<String> names,
      PackagedFile.Visitor visitor)
      throws IOException {
    visit(
        database,
        log,
        header -> {
          RpmPackage each = new RpmPackage(header);
          visitor.files(each.name(), each.filesNamed(names));
        });
  }

  private static void visit(ByteSource database, @Nullable ByteSource log, HeaderVisitor visitor)
      throws IOException {
    byte[] magic = database.read(0, (int) Math.min(MAGIC_BYTES, database.size()));
    // Each header is stored once, so that broken references cannot ask for more than there is.
    long[] left = {database.size() + (log == null ? 0 : log.size())};
    HeaderVisitor headers =
        header -> {
          left[0] -= header.length;
          if (left[0] < 0) {
            throw new InvalidFileException("the package headers exceed the file size");
          }
          visitor.header(header);
        };
    if (SqliteTable.isDatabase(magic)) {
      SqliteTable.read(new SqlitePages(database, log), "Packages", headers);
    } else if (NdbPackages.isDatabase(magic)) {
      NdbPackages.read(database, headers);
    } else if (BerkeleyHash.isDatabase(magic)) {
      new BerkeleyHash(database).read(headers);
    } else {
      throw new InvalidFileException("not an rpm database");
    }
  }
}
