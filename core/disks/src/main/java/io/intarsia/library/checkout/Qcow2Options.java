package io.intarsia.library.checkout;

import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.reference.ImageReference;
import org.jspecify.annotations.Nullable;

/**
 * Options for qcow2 output.
 *
 * @param backing the version whose disk backs the image, or null for a standalone image
 * @param backingFile the backing file name to record in the image; null if there is no backing
 *     version
 * @param fine whether an uncompressed overlay uses 4 KiB clusters, which makes it smaller but slows
 *     down guest writes
 */
public record Qcow2Options(
    Qcow2StreamWriter.Compression compression,
    @Nullable ImageReference backing,
    Qcow2StreamWriter.@Nullable Backing backingFile,
    boolean fine) {}
