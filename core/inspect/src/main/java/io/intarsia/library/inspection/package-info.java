/** Queries about versions that stay cheap for any number of files. */
@NullMarked
package io.intarsia.library.inspection;

import org.jspecify.annotations.NullMarked;
