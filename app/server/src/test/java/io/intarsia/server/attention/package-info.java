@NullMarked
package io.intarsia.server.attention;

import org.jspecify.annotations.NullMarked;
