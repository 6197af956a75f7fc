package io.intarsia.packages.rpm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A database of rpm, in whichever of its formats. */
public final class RpmDatabase {
  /** Headers of the largest packages take a few mebibytes. */
  static final int MAX_HEADER_BYTES = 32 << 20;

  private static final int MAGIC_BYTES = 16;

  private RpmDatabase() {}

  /** Reads all packages; {@code log} is SQLite's {@code -wal} file, if any. */
  public static void read(ByteSource database, @Nullable ByteSource log, PackageSink packages)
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
          RpmHeader.read(header, packages);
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
