/** Tests of the commands of {@code intarsia help store}. */
@NullMarked
package io.intarsia.interop.store;

import org.jspecify.annotations.NullMarked;
