/** Background jobs: their state, log and result. */
@NullMarked
package io.intarsia.server.job;

import org.jspecify.annotations.NullMarked;
