/** The files of a stored system, and the kinds of file that a rebase treats specially. */
@NullMarked
package io.intarsia.maintain.rebase.files;

import org.jspecify.annotations.NullMarked;
