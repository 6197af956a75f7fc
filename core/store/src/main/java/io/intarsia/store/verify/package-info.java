/** Verification: finds what is damaged or lost, and which roots need it. */
@NullMarked
package io.intarsia.store.verify;

import org.jspecify.annotations.NullMarked;
