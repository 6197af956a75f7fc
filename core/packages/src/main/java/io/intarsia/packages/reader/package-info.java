/** Brings the readers of packages together: which file is read by which. */
@NullMarked
package io.intarsia.packages.reader;

import org.jspecify.annotations.NullMarked;
