/** Upgrades an RPM system from the new base's packages, with dnf, yum or zypper. */
@NullMarked
package io.intarsia.maintain.rebase.rpm;

import org.jspecify.annotations.NullMarked;
