/** Nodes ask each other for ranges of objects. */
@NullMarked
package io.intarsia.cluster.peer.net;

import org.jspecify.annotations.NullMarked;
