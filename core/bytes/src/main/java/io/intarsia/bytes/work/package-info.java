/** The memory, threads and pace of operations. */
@NullMarked
package io.intarsia.bytes.work;

import org.jspecify.annotations.NullMarked;
