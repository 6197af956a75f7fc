/** Tests of the commands of {@code intarsia help inspect}. */
@NullMarked
package io.intarsia.interop.inspect;

import org.jspecify.annotations.NullMarked;
