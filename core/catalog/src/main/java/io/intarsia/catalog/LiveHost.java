package io.intarsia.catalog;

/**
 * The host that has what is written to a live image.
 *
 * @param id unique among the hosts that share the store
 * @param name for people
 */
public record LiveHost(String id, String name) {}
