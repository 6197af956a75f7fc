package io.intarsia.directory.names;

/**
 * Bytes that never change, on which any number of files stand.
 *
 * @param written number of the file of the host that has them until they are stored; 0 after that
 * @param version of the directory's image that has them; 0 until they are stored
 * @param manifest id of that version; empty until then
 * @param dataBytes how many are no holes
 */
public record StoredContent(
    long id, long written, int version, String manifest, long size, long dataBytes) {}
