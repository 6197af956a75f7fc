/** Tests of the parts of a disk. */
@NullMarked
package io.intarsia.maintain.disk;

import org.jspecify.annotations.NullMarked;
