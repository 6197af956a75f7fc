/** Repair of packs, of the index and of the list of condemned packs. */
@NullMarked
package io.intarsia.store.repair;

import org.jspecify.annotations.NullMarked;
