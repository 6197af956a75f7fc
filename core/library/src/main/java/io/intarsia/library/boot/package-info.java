/** What starts of a version read first, so that it is fetched ahead and lies together. */
@NullMarked
package io.intarsia.library.boot;

import org.jspecify.annotations.NullMarked;
