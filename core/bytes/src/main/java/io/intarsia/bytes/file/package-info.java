/** The host's files, block devices and file systems. */
@NullMarked
package io.intarsia.bytes.file;

import org.jspecify.annotations.NullMarked;
