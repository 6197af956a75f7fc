@NullMarked
package io.intarsia.server.job;

import org.jspecify.annotations.NullMarked;
