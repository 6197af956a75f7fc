/** Tests of the small VM. */
@NullMarked
package io.intarsia.maintain.backend.vm;

import org.jspecify.annotations.NullMarked;
