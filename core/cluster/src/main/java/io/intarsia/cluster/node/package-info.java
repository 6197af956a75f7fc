/** This host as a node: what it keeps of a shared store, and what it does while that is gone. */
@NullMarked
package io.intarsia.cluster.node;

import org.jspecify.annotations.NullMarked;
