/** Warnings for images whose default version is not the newest version. */
@NullMarked
package io.intarsia.library.defaults;

import org.jspecify.annotations.NullMarked;
