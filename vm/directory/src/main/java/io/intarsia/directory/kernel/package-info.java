/** Answers requests of the kernel about the directory. */
@NullMarked
package io.intarsia.directory.kernel;

import org.jspecify.annotations.NullMarked;
