/** The JUnit launcher of {@code ./check}, and the tests of the check scripts. */
@NullMarked
package io.intarsia.build;

import org.jspecify.annotations.NullMarked;
