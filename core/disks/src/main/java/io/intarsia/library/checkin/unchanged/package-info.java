/**
 * Finds the unchanged parts of an image's file systems in a stored version, so that only the rest
 * is planned.
 */
@NullMarked
package io.intarsia.library.checkin.unchanged;

import org.jspecify.annotations.NullMarked;
