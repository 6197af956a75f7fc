/** Brings boot files and generated caches up to date after a merge. */
@NullMarked
package io.intarsia.maintain.rebase.boot;

import org.jspecify.annotations.NullMarked;
