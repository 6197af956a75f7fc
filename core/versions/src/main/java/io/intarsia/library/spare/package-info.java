/** The storage of service files, with the spare copies and the inventory of essential ones. */
@NullMarked
package io.intarsia.library.spare;

import org.jspecify.annotations.NullMarked;
