/**
 * Measurements of packs, from which damaged ones are healed. See docs/internals/formats/heal.md.
 */
@NullMarked
package io.intarsia.store.heal;

import org.jspecify.annotations.NullMarked;
