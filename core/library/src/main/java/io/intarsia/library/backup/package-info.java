/** How the backups of VMs went. */
@NullMarked
package io.intarsia.library.backup;

import org.jspecify.annotations.NullMarked;
