/** Peer selection. It has no I/O and takes time and randomness as input, so it can be simulated. */
@NullMarked
package io.intarsia.cluster.peer;

import org.jspecify.annotations.NullMarked;
