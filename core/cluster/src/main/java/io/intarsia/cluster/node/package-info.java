/** This host as a node: its copy of a shared store, and its behaviour during outages. */
@NullMarked
package io.intarsia.cluster.node;

import org.jspecify.annotations.NullMarked;
