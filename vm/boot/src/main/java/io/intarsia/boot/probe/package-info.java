/** Tests whether a stored version boots. The entry point is {@code BootTest}. */
@NullMarked
package io.intarsia.boot.probe;

import org.jspecify.annotations.NullMarked;
