/**
 * The life cycle of a VM, which its UUID identifies: its stage, its state and its restore points.
 */
@NullMarked
package io.intarsia.command.lifecycle;

import org.jspecify.annotations.NullMarked;
