/** Tables with millions of rows, on the heap or in temporary files. */
@NullMarked
package io.intarsia.bytes.table;

import org.jspecify.annotations.NullMarked;
