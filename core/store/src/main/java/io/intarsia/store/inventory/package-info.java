/** The digests of the settings and the essential service files. */
@NullMarked
package io.intarsia.store.inventory;

import org.jspecify.annotations.NullMarked;
