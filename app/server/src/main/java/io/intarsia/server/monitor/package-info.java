/** Health check and metrics. */
@NullMarked
package io.intarsia.server.monitor;

import org.jspecify.annotations.NullMarked;
