/** The rule that decides whether a new version becomes its image's default. */
@NullMarked
package io.intarsia.library.defaults;

import org.jspecify.annotations.NullMarked;
