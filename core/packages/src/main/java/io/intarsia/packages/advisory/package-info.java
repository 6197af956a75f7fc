/** Security advisories that other projects publish, compared with installed packages. */
@NullMarked
package io.intarsia.packages.advisory;

import org.jspecify.annotations.NullMarked;
