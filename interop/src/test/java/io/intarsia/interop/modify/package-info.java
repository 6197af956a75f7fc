/** Tests of the commands of {@code intarsia help modify}. */
@NullMarked
package io.intarsia.interop.modify;

import org.jspecify.annotations.NullMarked;
