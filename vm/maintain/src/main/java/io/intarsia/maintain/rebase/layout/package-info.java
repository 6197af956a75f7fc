/** The volumes of a system's disk, and where the system mounts them. */
@NullMarked
package io.intarsia.maintain.rebase.layout;

import org.jspecify.annotations.NullMarked;
