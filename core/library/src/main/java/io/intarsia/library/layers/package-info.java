/** Reads and writes qcow2 backing chains in which each layer is one version. */
@NullMarked
package io.intarsia.library.layers;

import org.jspecify.annotations.NullMarked;
