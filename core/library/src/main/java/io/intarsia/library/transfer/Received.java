package io.intarsia.library.transfer;

/**
 * A version that arrived.
 *
 * @param name of its image in the receiving store
 * @param added false if the image had it already
 */
public record Received(String name, int version, boolean added) {}
