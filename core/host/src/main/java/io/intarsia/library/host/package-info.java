/** Runs other programs on the host. */
@NullMarked
package io.intarsia.library.host;

import org.jspecify.annotations.NullMarked;
