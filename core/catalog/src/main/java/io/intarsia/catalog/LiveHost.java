package io.intarsia.catalog;

/** The host that has a live image's overlay: its unique id and display name. */
public record LiveHost(String id, String name) {}
