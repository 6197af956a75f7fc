/**
 * What {@code patch} leaves in a store besides records: the evidence of its attempts, and its runs.
 */
@NullMarked
package io.intarsia.library.attempt;

import org.jspecify.annotations.NullMarked;
