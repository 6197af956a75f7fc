@NullMarked
package io.intarsia.store.verify;

import org.jspecify.annotations.NullMarked;
