@NullMarked
package io.intarsia.store.gc;

import org.jspecify.annotations.NullMarked;
