@NullMarked
package io.intarsia.remote.protocol;

import org.jspecify.annotations.NullMarked;
