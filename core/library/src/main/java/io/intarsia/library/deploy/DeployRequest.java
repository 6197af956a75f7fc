package io.intarsia.library.deploy;

import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What to deploy, and where to.
 *
 * @param file a raw disk that is made this one, a block device, or the name of a new file
 * @param disk number of the disk, from 0; null for the only one
 * @param cache a directory with disks that were deployed before or with filled contents, or null
 */
public record DeployRequest(
    ImageReference image, Path file, @Nullable Integer disk, @Nullable Path cache) {}
