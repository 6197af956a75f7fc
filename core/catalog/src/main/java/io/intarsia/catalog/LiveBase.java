package io.intarsia.catalog;

/**
 * The backing disk of a live image, which is kept even if its version is removed.
 *
 * @param manifest fingerprint of the image manifest, 32 bytes; must not be modified
 * @param disk index in the manifest, from 0
 */
public record LiveBase(VersionId version, byte[] manifest, int disk) {
  public LiveBase {
    CatalogLimits.requireFingerprint(manifest);
    if (disk < 0) {
      throw new IllegalArgumentException("disk numbers start at 0: " + disk);
    }
  }
}
