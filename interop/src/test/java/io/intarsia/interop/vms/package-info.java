/** Tests of the commands of {@code intarsia help vms}. */
@NullMarked
package io.intarsia.interop.vms;

import org.jspecify.annotations.NullMarked;
