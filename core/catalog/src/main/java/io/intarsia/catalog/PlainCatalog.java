package io.intarsia.catalog;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** Unencrypted values, with checksums against accidental damage. */
final class PlainCatalog implements CatalogCipher {
  static final PlainCatalog INSTANCE = new PlainCatalog();

  private PlainCatalog() {}

  @Override
  public boolean isPlain() {
    return true;
  }

  @Override
  public String seal(String context, String value) {
    return value;
  }

  @Override
  public String open(String context, String sealed) {
    return sealed;
  }

  /** CRC-32C of the line in UTF-8. */
  @Override
  public long check(String line) {
    CRC32C crc = new CRC32C();
    crc.update(line.getBytes(StandardCharsets.UTF_8));
    return crc.getValue();
  }
}
