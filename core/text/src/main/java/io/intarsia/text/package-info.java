/** Finds words in the text files of all versions. */
@NullMarked
package io.intarsia.text;

import org.jspecify.annotations.NullMarked;
