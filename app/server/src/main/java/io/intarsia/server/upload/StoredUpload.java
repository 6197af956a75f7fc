package io.intarsia.server.upload;

import java.util.Set;

/**
 * An upload's stored metadata. Public for the JSON writer.
 *
 * @param key encrypts the data
 * @param images the images that the creating token was limited to; empty for all
 */
public record StoredUpload(
    String id, String owner, long length, String metadata, byte[] key, Set<String> images) {}
