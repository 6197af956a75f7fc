/** Webhook and e-mail notifications for new concerns. */
@NullMarked
package io.intarsia.server.notify;

import org.jspecify.annotations.NullMarked;
