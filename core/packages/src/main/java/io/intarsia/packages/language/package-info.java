/** Readers of the files that packages of programming languages leave. */
@NullMarked
package io.intarsia.packages.language;

import org.jspecify.annotations.NullMarked;
