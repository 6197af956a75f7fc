/**
 * Carries the changes of a base into the images that were derived from it: a merge of three trees,
 * in which packages stay whole.
 */
@NullMarked
package io.intarsia.maintain.rebase;

import org.jspecify.annotations.NullMarked;
