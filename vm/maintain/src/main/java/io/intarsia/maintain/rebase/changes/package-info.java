/** Keeps the changes of an image and its base through a rebase or update, and checks the result. */
@NullMarked
package io.intarsia.maintain.rebase.changes;

import org.jspecify.annotations.NullMarked;
