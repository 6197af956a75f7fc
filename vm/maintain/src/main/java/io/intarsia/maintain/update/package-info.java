/** Installs the pending updates of an image with its own package manager. */
@NullMarked
package io.intarsia.maintain.update;

import org.jspecify.annotations.NullMarked;
