package io.intarsia.directory.names;

/**
 * Immutable data that backs any number of files.
 *
 * @param written the number of the host file that holds it until it is stored; 0 afterwards
 * @param version the version of the directory's image that holds it; 0 until it is stored
 * @param manifest the id of that version; empty until it is stored
 * @param dataBytes its size excluding holes
 */
public record StoredContent(
    long id, long written, int version, String manifest, long size, long dataBytes) {
  public StoredContent withId(long other) {
    return new StoredContent(other, written, version, manifest, size, dataBytes);
  }
}
