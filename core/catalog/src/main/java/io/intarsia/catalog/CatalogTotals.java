package io.intarsia.catalog;

/**
 * Totals of the present versions, saturating at {@link Long#MAX_VALUE}.
 *
 * @param images images with at least one present version
 * @param dataBytes bytes read, excluding holes
 */
public record CatalogTotals(long images, long versions, long virtualBytes, long dataBytes) {}
