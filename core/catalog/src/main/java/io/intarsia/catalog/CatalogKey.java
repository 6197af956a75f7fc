package io.intarsia.catalog;

/** Identifies a catalog: each data key epoch (from 1; 1 if unencrypted) of a store has one. */
public record CatalogKey(String store, int epoch, CatalogCipher cipher) {}
