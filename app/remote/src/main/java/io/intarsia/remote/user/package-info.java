/** Storage of accounts, tokens and sessions. */
@NullMarked
package io.intarsia.remote.user;

import org.jspecify.annotations.NullMarked;
