/** Resumable uploads of image files, kept until they are checked in. */
@NullMarked
package io.intarsia.server.upload;

import org.jspecify.annotations.NullMarked;
