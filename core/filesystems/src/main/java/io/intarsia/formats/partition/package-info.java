/**
 * Partition tables, and the types through which a {@link
 * io.intarsia.formats.partition.VolumeManager} contributes volumes.
 */
@NullMarked
package io.intarsia.formats.partition;

import org.jspecify.annotations.NullMarked;
