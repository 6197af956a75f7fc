package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Catalogs;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A copy of a database, followed by its checksum. See docs/internals/formats/catalog.md. */
record ReferenceFile(Catalog catalog, Database database, Path original)
    implements Catalogs.Reference {
  @Override
  public boolean matches() throws CatalogException {
    return TableComparison.areEqual(database, original);
  }

  @Override
  public void save(String name) throws IOException {
    Path empty = original.resolveSibling(name);
    database.update("VACUUM INTO ?", empty.toAbsolutePath().toString());
    ByteBuffer trailer = ByteBuffer.allocate(Long.BYTES);
    try (DataInputStream in = new DataInputStream(Files.newInputStream(empty))) {
      trailer.putLong(checksum(in, Files.size(empty), database.cipher()));
    }
    Files.write(empty, trailer.array(), StandardOpenOption.APPEND);
  }

  @Override
  public void load(String name) throws IOException {
    Path file = original.resolveSibling(name);
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      if (checksum(in, Files.size(file) - Long.BYTES, database.cipher()) != in.readLong()) {
        throw new IOException("checksum mismatch in " + file);
      }
    }
    database.restore(file);
  }

  private static long checksum(DataInputStream in, long bytes, CatalogCipher cipher)
      throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] buffer = new byte[64 << 10];
      for (long left = bytes; left > 0; left -= buffer.length) {
        int length = (int) Math.min(left, buffer.length);
        in.readFully(buffer, 0, length);
        digest.update(buffer, 0, length);
      }
      return cipher.check("reference\t" + HexFormat.of().formatHex(digest.digest()));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
