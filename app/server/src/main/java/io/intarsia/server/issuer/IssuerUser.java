package io.intarsia.server.issuer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user as the issuer knows one.
 *
 * @param subject never changes, and is unique among all issuers
 * @param name that the user prefers; may be anything
 * @param groups null if the issuer does not tell them
 */
public record IssuerUser(String subject, String name, @Nullable List<String> groups) {}
