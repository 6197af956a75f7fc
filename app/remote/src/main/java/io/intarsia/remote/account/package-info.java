/** The account and token management API. */
@NullMarked
package io.intarsia.remote.account;

import org.jspecify.annotations.NullMarked;
