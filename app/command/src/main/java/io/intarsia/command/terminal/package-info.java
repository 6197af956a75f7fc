/** Words that come in, and text and JSON that go out. */
@NullMarked
package io.intarsia.command.terminal;

import org.jspecify.annotations.NullMarked;
