/** Copies a store's files to and from rclone remotes; see docs/internals/formats/mirror.md. */
@NullMarked
package io.intarsia.mirror;

import org.jspecify.annotations.NullMarked;
