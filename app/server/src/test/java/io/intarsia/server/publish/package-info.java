@NullMarked
package io.intarsia.server.publish;

import org.jspecify.annotations.NullMarked;
