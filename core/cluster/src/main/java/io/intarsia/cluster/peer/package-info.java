/**
 * Who is asked for a range of an object that this node does not have. Only decisions: no sockets,
 * no files, and time and random numbers come from outside, so that a simulation runs the same code.
 */
@NullMarked
package io.intarsia.cluster.peer;

import org.jspecify.annotations.NullMarked;
