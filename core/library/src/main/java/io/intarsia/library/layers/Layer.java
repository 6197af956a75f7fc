package io.intarsia.library.layers;

import java.nio.file.Path;

/**
 * One image in a backing chain.
 *
 * @param version the version that it contains, as {@code NAME@V}
 * @param wasThere whether the file or version already existed and was reused
 * @param virtualBytes the size of the disk
 * @param bytes the data written to the file, or added to the store
 */
public record Layer(Path file, String version, boolean wasThere, long virtualBytes, long bytes) {}
