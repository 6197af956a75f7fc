/** The stored systems that the tests of a rebase share. */
@NullMarked
package io.intarsia.maintain.rebase;

import org.jspecify.annotations.NullMarked;
