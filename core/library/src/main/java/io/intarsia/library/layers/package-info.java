/** Chains of qcow2 images, in which each version is written and read as its difference. */
@NullMarked
package io.intarsia.library.layers;

import org.jspecify.annotations.NullMarked;
