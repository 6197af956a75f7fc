/** What commands say where the bare name of an image does not mean its newest version. */
@NullMarked
package io.intarsia.library.defaults;

import org.jspecify.annotations.NullMarked;
