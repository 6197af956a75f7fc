/** Tests of live images as the programs use them. */
@NullMarked
package io.intarsia.live;

import org.jspecify.annotations.NullMarked;
