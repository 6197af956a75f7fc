/** Waiting for a part of the cluster that does not answer. */
@NullMarked
package io.intarsia.cluster.outage;

import org.jspecify.annotations.NullMarked;
