/** The parts of a package upgrade that are the same for all package managers. */
@NullMarked
package io.intarsia.maintain.rebase.packages;

import org.jspecify.annotations.NullMarked;
