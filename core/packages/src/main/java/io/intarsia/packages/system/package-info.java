/** Readers of what a system is: its release, machine, kernels, name, and how it boots. */
@NullMarked
package io.intarsia.packages.system;

import org.jspecify.annotations.NullMarked;
