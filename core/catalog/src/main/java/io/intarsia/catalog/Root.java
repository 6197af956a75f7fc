package io.intarsia.catalog;

/**
 * Where marking begins: the manifest of a present version, or one that a live image stands on.
 *
 * @param id the version; one that a live image stands on may be removed, or have another manifest
 * @param manifest fingerprint of the image manifest, 32 bytes; not to be changed
 */
public record Root(VersionId id, byte[] manifest) {}
