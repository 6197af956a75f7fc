package io.intarsia.remote.account;

/**
 * A token that was just made.
 *
 * @param secret what its user sends; nobody can show it again
 */
public record NewToken(String secret, AccessToken token) {}
