package io.intarsia.catalog;

/**
 * What tells the catalog of a store from others.
 *
 * @param store id of the store
 * @param epoch number of the store's data key, from 1; each has a catalog of its own. 1 where
 *     nothing is encrypted
 * @param cipher seals the values under that key
 */
public record CatalogKey(String store, int epoch, CatalogCipher cipher) {}
