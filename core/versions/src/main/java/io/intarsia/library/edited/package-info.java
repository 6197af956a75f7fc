/** Records which files of a Linux system its owners have edited, so that updates can be checked. */
@NullMarked
package io.intarsia.library.edited;

import org.jspecify.annotations.NullMarked;
