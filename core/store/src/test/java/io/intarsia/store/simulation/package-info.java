/** The store under simulated faults. See docs/internals/fault-model.md. */
@NullMarked
package io.intarsia.store.simulation;

import org.jspecify.annotations.NullMarked;
