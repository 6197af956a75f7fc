/** Sends a webhook and an e-mail when something begins to need attention. */
@NullMarked
package io.intarsia.server.notify;

import org.jspecify.annotations.NullMarked;
