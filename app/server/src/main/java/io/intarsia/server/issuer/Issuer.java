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
 * Signs users in with the OpenID Connect authorization code flow. The provider's configuration is
 * fetched at the first login. Thread-safe.
 */
public final class Issuer {
  /**
   * Asymmetric algorithms only: unsigned tokens and those signed with the client secret are
   * rejected.
   */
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
   * The provider's discovery metadata and its token verifier.
   *
   * @param name the issuer as it appears in tokens
   * @param userInfo the UserInfo endpoint, or null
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

  /** The provider's host, used to qualify user names that are already taken. */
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

  /** Strips the trailing slash, which providers and users both treat as optional. */
  private static String plain(String url) {
    return url.replaceFirst("/+$", "");
  }

  private static String text(Map<String, Object> document, String key) throws LibraryException {
    if (document.get(key) instanceof String text) {
      return text;
    }
    throw new LibraryException("the OpenID Connect provider's configuration is missing " + key);
  }

  /** The authorization URL to redirect the browser to. */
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
   * Exchanges an authorization code for the user's identity.
   *
   * @throws UnknownUserException if the provider's token is invalid or not meant for this server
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

  /** Fetches UserInfo claims if the token lacks the name or groups. */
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
