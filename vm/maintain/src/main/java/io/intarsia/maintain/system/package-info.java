/** An image's system, opened for changes in either back end. */
@NullMarked
package io.intarsia.maintain.system;

import org.jspecify.annotations.NullMarked;
