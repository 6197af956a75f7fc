/** The commands of {@code intarsia help vms} that need only a library. */
@NullMarked
package io.intarsia.command.vms;

import org.jspecify.annotations.NullMarked;
