/** Tests of checks for updates. */
@NullMarked
package io.intarsia.maintain.update;

import org.jspecify.annotations.NullMarked;
