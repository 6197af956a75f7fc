/** Tests of version orders and of the readers of package databases. */
@NullMarked
package io.intarsia.packages;

import org.jspecify.annotations.NullMarked;
