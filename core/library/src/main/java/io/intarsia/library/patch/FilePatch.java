package io.intarsia.library.patch;

/**
 * How a file differs between two versions.
 *
 * @param path as in {@link io.intarsia.library.compare.Comparison}
 * @param text whether its lines were compared; false for binary and very long files
 * @param added lines that only the second version has
 * @param removed lines that only the first has
 * @param patch as git writes it, for {@code patch -p1} and {@code git apply}; for a file that is no
 *     text a line that names it
 */
public record FilePatch(byte[] path, boolean text, long added, long removed, byte[] patch) {}
