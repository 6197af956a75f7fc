/** Upgrades a Debian system from the new base's packages, with apt and dpkg. */
@NullMarked
package io.intarsia.maintain.rebase.dpkg;

import org.jspecify.annotations.NullMarked;
