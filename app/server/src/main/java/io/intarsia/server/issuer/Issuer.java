package io.intarsia.server.issuer;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.account.UnknownUserException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Logs users in by code at an issuer of OpenID Connect. What the issuer publishes about itself is
 * asked for at the first login. Thread-safe.
 */
public final class Issuer {
  /** Those with keys of their own; a token without signature, or under our secret, counts not. */
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384);

  private static final String NAME = "preferred_username";
  private static final String GROUPS = "groups";

  private final IssuerSettings settings;
  private final IssuerConnection connection;
  private @Nullable Published published;

  /**
   * What the issuer says of itself, and what checks its tokens.
   *
   * @param name of the issuer, as it stands in its tokens
   * @param userInfo address of what else it knows of users; null without one
   */
  private record Published(
      String name,
      String authorization,
      String token,
      @Nullable String userInfo,
      String scope,
      JWSVerificationKeySelector<SecurityContext> keys) {}

  public Issuer(IssuerSettings settings) throws LibraryException {
    IssuerSettings.safe(settings.url());
    this.settings = settings;
    this.connection = new IssuerConnection(settings.outward());
  }

  /** The host, for names that are taken here. */
  public String host() throws LibraryException {
    return IssuerSettings.safe(settings.url()).getHost();
  }

  private synchronized Published published() throws IOException {
    Published known = published;
    if (known == null) {
      String url = plain(settings.url());
      Map<String, Object> document = connection.get(url + "/.well-known/openid-configuration");
      String name = text(document, "issuer");
      if (!url.equals(plain(name))) {
        throw new LibraryException(
            "issuer mismatch: the OpenID Connect provider identifies itself as "
                + document.get("issuer"));
      }
      boolean hasGroups =
          document.get("scopes_supported") instanceof List<?> scopes && scopes.contains("groups");
      known =
          new Published(
              name,
              IssuerSettings.safe(text(document, "authorization_endpoint")).toString(),
              text(document, "token_endpoint"),
              document.get("userinfo_endpoint") instanceof String address ? address : null,
              hasGroups ? "openid profile groups" : "openid profile",
              new JWSVerificationKeySelector<>(
                  ALGORITHMS,
                  JWKSourceBuilder.create(
                          IssuerSettings.safe(text(document, "jwks_uri")).toURL(), connection)
                      .refreshAheadCache(false)
                      .build()));
      published = known;
    }
    return known;
  }

  /** Names of issuers end with a slash or not, and people write either. */
  private static String plain(String url) {
    return url.replaceFirst("/+$", "");
  }

  private static String text(Map<String, Object> document, String key) throws LibraryException {
    if (document.get(key) instanceof String text) {
      return text;
    }
    throw new LibraryException("the OpenID Connect provider's configuration is missing " + key);
  }

  /** Where to send a browser. */
  public String address(LoginAttempt attempt) throws IOException {
    Published there = published();
    return there.authorization
        + (there.authorization.contains("?") ? "&" : "?")
        + form(
            Map.of(
                "response_type",
                "code",
                "client_id",
                settings.client(),
                "redirect_uri",
                attempt.back(),
                "scope",
                there.scope,
                "state",
                attempt.state(),
                "nonce",
                attempt.nonce(),
                "code_challenge",
                attempt.challenge(),
                "code_challenge_method",
                "S256"));
  }

  /**
   * Who came back.
   *
   * @param code that the browser brought
   * @throws UnknownUserException if the issuer does not vouch for anybody, or not to this server
   */
  public IssuerUser user(LoginAttempt attempt, String code) throws IOException {
    Published there = published();
    Map<String, Object> answer =
        connection.post(
            there.token,
            form(
                Map.of(
                    "grant_type",
                    "authorization_code",
                    "code",
                    code,
                    "redirect_uri",
                    attempt.back(),
                    "code_verifier",
                    attempt.verifier())),
            encoded(settings.client()),
            encoded(settings.secret()));
    try {
      JWTClaimsSet claims = claims(there, attempt, text(answer, "id_token"));
      return user(claims, asked(there, claims, answer.get("access_token")));
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw new UnknownUserException("the identity provider's token is invalid: " + e.getMessage());
    }
  }

  private JWTClaimsSet claims(Published there, LoginAttempt attempt, String token)
      throws ParseException, BadJOSEException, JOSEException {
    DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    processor.setJWSKeySelector(there.keys);
    processor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            settings.client(),
            new JWTClaimsSet.Builder().issuer(there.name).claim("nonce", attempt.nonce()).build(),
            Set.of("sub", "exp", "iat")));
    return processor.process(token, null);
  }

  /** What the issuer says of a user beside the token, if name or groups are not in there. */
  private JWTClaimsSet asked(Published there, JWTClaimsSet claims, @Nullable Object token)
      throws IOException, ParseException {
    boolean isWhole = claims.getClaims().keySet().containsAll(Set.of(NAME, GROUPS));
    if (isWhole || there.userInfo == null || !(token instanceof String access)) {
      return claims;
    }
    JWTClaimsSet more = JWTClaimsSet.parse(connection.get(there.userInfo, access));
    if (!claims.getSubject().equals(more.getSubject())) {
      throw new UnknownUserException(
          "the identity provider's user info does not match the subject of its token");
    }
    return more;
  }

  private static IssuerUser user(JWTClaimsSet claims, JWTClaimsSet more) throws ParseException {
    String name = claims.getStringClaim(NAME);
    String told = name == null ? more.getStringClaim(NAME) : name;
    List<String> groups = claims.getStringListClaim(GROUPS);
    return new IssuerUser(
        claims.getIssuer() + " " + claims.getSubject(),
        told == null ? claims.getSubject() : told,
        groups == null ? more.getStringListClaim(GROUPS) : groups);
  }

  private static String form(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + encoded(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
