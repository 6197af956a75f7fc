/** Finds what of a disk's file systems a stored version has, so that only the rest is planned. */
@NullMarked
package io.intarsia.library.checkin.kept;

import org.jspecify.annotations.NullMarked;
