/** What a stored disk has where the disk that is checked in is the same. */
@NullMarked
package io.intarsia.library.checkin.base;

import org.jspecify.annotations.NullMarked;
