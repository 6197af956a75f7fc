/** Health and metrics, for whoever runs the server. */
@NullMarked
package io.intarsia.server.monitor;

import org.jspecify.annotations.NullMarked;
