/** Records scans, tests and decisions on versions, and releases them. */
@NullMarked
package io.intarsia.library.status;

import org.jspecify.annotations.NullMarked;
