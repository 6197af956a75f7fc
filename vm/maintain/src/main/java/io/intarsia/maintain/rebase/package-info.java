/** Rebases derived images by a three-way merge of trees that keeps packages intact. */
@NullMarked
package io.intarsia.maintain.rebase;

import org.jspecify.annotations.NullMarked;
