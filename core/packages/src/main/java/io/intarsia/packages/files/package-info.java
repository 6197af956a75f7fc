/** Files of a system as the readers of packages see them, wherever they are stored. */
@NullMarked
package io.intarsia.packages.files;

import org.jspecify.annotations.NullMarked;
