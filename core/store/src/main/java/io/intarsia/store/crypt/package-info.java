/**
 * Encryption of stores. docs/internals/formats/encryption.md specifies it and explains why no nonce
 * is reused.
 *
 * <p>All primitives come from the JDK except Argon2id (Bouncy Castle). An unencrypted store uses
 * only {@link io.intarsia.store.crypt.StoreKeys#none} and loads none of them.
 */
@NullMarked
package io.intarsia.store.crypt;

import org.jspecify.annotations.NullMarked;
