@NullMarked
package io.intarsia.server;

import org.jspecify.annotations.NullMarked;
