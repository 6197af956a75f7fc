/** CSV tables of all versions in a directory, which a later run brings up to date. */
@NullMarked
package io.intarsia.command.inventory;

import org.jspecify.annotations.NullMarked;
