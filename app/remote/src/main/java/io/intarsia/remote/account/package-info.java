/** Accounts and tokens: who may come from elsewhere, and how that is changed. */
@NullMarked
package io.intarsia.remote.account;

import org.jspecify.annotations.NullMarked;
