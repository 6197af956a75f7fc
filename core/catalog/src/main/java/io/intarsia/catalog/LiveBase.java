package io.intarsia.catalog;

/**
 * The stored disk that a live image stands on. It is kept while the live image needs it, whatever
 * becomes of its version.
 *
 * @param version the version, perhaps removed by now
 * @param manifest fingerprint of the image manifest that has the disk, 32 bytes; not to be changed
 * @param disk number of the disk in it, from 0
 */
public record LiveBase(VersionId version, byte[] manifest, int disk) {
  public LiveBase {
    CatalogLimits.requireFingerprint(manifest);
    if (disk < 0) {
      throw new IllegalArgumentException("disk numbers start at 0: " + disk);
    }
  }
}
