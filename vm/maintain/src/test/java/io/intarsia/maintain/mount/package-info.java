/** Tests of mounting images. */
@NullMarked
package io.intarsia.maintain.mount;

import org.jspecify.annotations.NullMarked;
