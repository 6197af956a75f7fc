/** What software the stored versions have, read from their files. */
@NullMarked
package io.intarsia.library.software;

import org.jspecify.annotations.NullMarked;
