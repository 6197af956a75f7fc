/** Tests of opening systems. */
@NullMarked
package io.intarsia.maintain.system;

import org.jspecify.annotations.NullMarked;
