/** What the tests of all modules share: timeouts, temporary directories and prerequisites. */
@NullMarked
package io.intarsia.testing;

import org.jspecify.annotations.NullMarked;
