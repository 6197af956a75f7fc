/** Tests of the directories and mounts on the host. */
@NullMarked
package io.intarsia.maintain.host;

import org.jspecify.annotations.NullMarked;
