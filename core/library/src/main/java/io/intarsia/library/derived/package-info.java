/** What was derived from stored contents, kept until it is deleted, and made again then. */
@NullMarked
package io.intarsia.library.derived;

import org.jspecify.annotations.NullMarked;
