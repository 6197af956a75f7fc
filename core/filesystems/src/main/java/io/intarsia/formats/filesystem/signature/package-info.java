/** Identifies partition contents. A separate package because it depends on the FAT reader. */
@NullMarked
package io.intarsia.formats.filesystem.signature;

import org.jspecify.annotations.NullMarked;
