package io.intarsia.server.upload;

import java.util.Set;

/**
 * What the server keeps of an upload beside its bytes. Public for the one who writes it as JSON.
 *
 * @param key that encrypts the bytes
 * @param images that the token was for with which it began; empty for all
 */
public record StoredUpload(
    String id, String owner, long length, String metadata, byte[] key, Set<String> images) {}
