/** Tests of the commands of {@code intarsia help disks}. */
@NullMarked
package io.intarsia.interop.disks;

import org.jspecify.annotations.NullMarked;
