/** Shows and changes how the nightly job is set up: its settings, store, timer and SSH logins. */
@NullMarked
package io.intarsia.nightly.setup;

import org.jspecify.annotations.NullMarked;
