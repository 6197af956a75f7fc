/** Text that people read or write. */
@NullMarked
package io.intarsia.bytes.text;

import org.jspecify.annotations.NullMarked;
