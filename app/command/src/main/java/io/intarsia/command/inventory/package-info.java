/** Incrementally updated CSV tables of all versions. */
@NullMarked
package io.intarsia.command.inventory;

import org.jspecify.annotations.NullMarked;
