package io.intarsia.catalog;

/**
 * A gc root: the manifest (32 bytes, not to be modified) of a present version or of a live image's
 * base. In the latter case the version may be removed or have another manifest.
 */
public record Root(VersionId id, byte[] manifest) {}
