package io.intarsia.remote.account;

/**
 * A newly created token.
 *
 * @param secret the value that clients send; it cannot be retrieved later
 */
public record NewToken(String secret, AccessToken token) {}
