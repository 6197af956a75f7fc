/** Changes images without booting them. */
@NullMarked
package io.intarsia.maintain;

import org.jspecify.annotations.NullMarked;
