/** Parity for repairing damaged packs. See docs/internals/formats/heal.md. */
@NullMarked
package io.intarsia.store.heal;

import org.jspecify.annotations.NullMarked;
