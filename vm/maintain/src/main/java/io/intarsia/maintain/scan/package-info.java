/** The results of scans, and their recording in the library. */
@NullMarked
package io.intarsia.maintain.scan;

import org.jspecify.annotations.NullMarked;
