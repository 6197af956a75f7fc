package io.intarsia.library.layers;

import java.nio.file.Path;

/**
 * An image of a chain.
 *
 * @param version {@code NAME@V} that it holds
 * @param wasThere whether the file, or the version, was there before and was taken as it is
 * @param virtualBytes size of the disk
 * @param bytes of data that were written to the file, or that are new in the store
 */
public record Layer(Path file, String version, boolean wasThere, long virtualBytes, long bytes) {}
