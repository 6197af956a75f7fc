/** Message digests, trusted certificates and the redaction of passwords. */
@NullMarked
package io.intarsia.bytes.security;

import org.jspecify.annotations.NullMarked;
