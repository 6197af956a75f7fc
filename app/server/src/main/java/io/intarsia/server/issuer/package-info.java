/** Login through an OpenID Connect identity provider. */
@NullMarked
package io.intarsia.server.issuer;

import org.jspecify.annotations.NullMarked;
