/** Child processes that are ended when they stop making progress. */
@NullMarked
package io.intarsia.nightly.process;

import org.jspecify.annotations.NullMarked;
