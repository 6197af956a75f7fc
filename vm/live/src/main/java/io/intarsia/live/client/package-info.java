/**
 * The records of NBD clients, which outlive their server. Specified in
 * docs/internals/formats/nbd-clients.md.
 */
@NullMarked
package io.intarsia.live.client;

import org.jspecify.annotations.NullMarked;
