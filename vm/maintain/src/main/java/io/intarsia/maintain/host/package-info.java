/** Mounts, directories and programs of the host. */
@NullMarked
package io.intarsia.maintain.host;

import org.jspecify.annotations.NullMarked;
