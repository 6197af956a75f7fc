/** The commands of {@code intarsia help vms} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.vms;

import org.jspecify.annotations.NullMarked;
