/** The bytes of files: on the host until they are stored, then in the library. */
@NullMarked
package io.intarsia.directory.files;

import org.jspecify.annotations.NullMarked;
