/** What software an image has: package databases and the orders of their versions. */
@NullMarked
package io.intarsia.packages;

import org.jspecify.annotations.NullMarked;
