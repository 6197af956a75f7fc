/** What a store keeps of its users: accounts, tokens and sessions. */
@NullMarked
package io.intarsia.remote.user;

import org.jspecify.annotations.NullMarked;
