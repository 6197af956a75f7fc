/** Sends the messages of the server and the nightly job by e-mail and to webhooks. */
@NullMarked
package io.intarsia.command.notify;

import org.jspecify.annotations.NullMarked;
