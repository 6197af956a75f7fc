@NullMarked
package io.intarsia.store.read;

import org.jspecify.annotations.NullMarked;
