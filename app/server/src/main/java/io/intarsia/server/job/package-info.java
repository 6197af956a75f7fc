/** Long work that goes on without a request: its state, its log, its result. */
@NullMarked
package io.intarsia.server.job;

import org.jspecify.annotations.NullMarked;
