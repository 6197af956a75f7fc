/** Tests of the kernels and version locks of RPM systems. */
@NullMarked
package io.intarsia.maintain.rebase.rpm;

import org.jspecify.annotations.NullMarked;
