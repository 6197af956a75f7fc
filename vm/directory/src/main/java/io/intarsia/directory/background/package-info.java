/** Decides when to store files, take checkpoints and free space, and does so. */
@NullMarked
package io.intarsia.directory.background;

import org.jspecify.annotations.NullMarked;
