@NullMarked
package io.intarsia.server.notify;

import org.jspecify.annotations.NullMarked;
