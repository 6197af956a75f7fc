@NullMarked
package io.intarsia.store.heal;

import org.jspecify.annotations.NullMarked;
