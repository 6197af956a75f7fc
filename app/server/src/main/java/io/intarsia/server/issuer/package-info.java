/** Users whom another server vouches for: login by OpenID Connect. */
@NullMarked
package io.intarsia.server.issuer;

import org.jspecify.annotations.NullMarked;
