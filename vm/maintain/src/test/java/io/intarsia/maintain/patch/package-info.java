/** Tests of the order in which images are patched. */
@NullMarked
package io.intarsia.maintain.patch;

import org.jspecify.annotations.NullMarked;
