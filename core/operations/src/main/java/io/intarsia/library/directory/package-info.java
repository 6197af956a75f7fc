/** What the live directory needs from the store, and what it reports to other commands. */
@NullMarked
package io.intarsia.library.directory;

import org.jspecify.annotations.NullMarked;
