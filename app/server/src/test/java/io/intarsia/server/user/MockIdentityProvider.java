package io.intarsia.server.user;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.oidc.Admission;
import io.intarsia.server.oidc.OidcSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** An OpenID Connect provider on loopback, whose single user needs no password. */
final class MockIdentityProvider implements AutoCloseable {
  /** The defect to inject into ID tokens. */
  enum Fault {
    NONE,
    OTHER_ISSUER,
    OTHER_AUDIENCE,
    EXPIRED,
    OTHER_NONCE,
    OTHER_KEY,
    SECRET_AS_KEY,
    UNSIGNED
  }

  private static final String SECRET = "a secret that has at least 32 bytes";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("key").generate();
  private final ECKey otherKey = new ECKeyGenerator(Curve.P_256).keyID("key").generate();
  private volatile Map<String, String> authorizationRequest = Map.of();
  volatile Fault fault = Fault.NONE;
  volatile String subject = "1";
  volatile String name = "anna.test";
  volatile List<String> groups = List.of("web");

  /** Whether the name and groups are available only from the UserInfo endpoint. */
  volatile boolean userInfoOnly;

  /** Appended to the issuer URL. */
  volatile String issuerSuffix = "";

  final AtomicInteger jwksRequests = new AtomicInteger();

  MockIdentityProvider() throws IOException, JOSEException {
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  OidcSettings settings(Admission admission) {
    return new OidcSettings(
        url(), "intarsia", SECRET, admission, new OutboundConnections(Map.of()));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      switch (exchange.getRequestURI().getPath()) {
        case "/.well-known/openid-configuration" ->
            send(
                exchange,
                Map.of(
                    "issuer", url() + issuerSuffix,
                    "authorization_endpoint", url() + "/authorize",
                    "token_endpoint", url() + "/token",
                    "userinfo_endpoint", url() + "/user",
                    "jwks_uri", url() + "/keys"));
        case "/keys" -> {
          jwksRequests.incrementAndGet();
          send(exchange, new JWKSet(key.toPublicJWK()).toJSONObject());
        }
        case "/authorize" -> {
          authorizationRequest = form(exchange.getRequestURI().getRawQuery());
          exchange
              .getResponseHeaders()
              .set(
                  "Location",
                  authorizationRequest.get("redirect_uri")
                      + "?code=c&state="
                      + authorizationRequest.get("state"));
          exchange.sendResponseHeaders(302, -1);
        }
        case "/token" -> {
          Map<String, String> sent =
              form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          boolean isValid =
              "c".equals(sent.get("code"))
                  && challenge(sent.getOrDefault("code_verifier", ""))
                      .equals(authorizationRequest.get("code_challenge"));
          if (isValid) {
            send(exchange, Map.of("id_token", token(), "access_token", "access"));
          } else {
            exchange.sendResponseHeaders(400, -1);
          }
        }
        case "/user" -> {
          boolean isKnown =
              "Bearer access".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          send(
              exchange,
              isKnown
                  ? Map.of("sub", subject, "preferred_username", name, "groups", groups)
                  : Map.of());
        }
        default -> exchange.sendResponseHeaders(404, -1);
      }
    } catch (JOSEException e) {
      throw new IOException(e);
    }
  }

  private static String challenge(String verifier) {
    return Base64URL.encode(Secrets.hash(verifier)).toString();
  }

  private String token() throws JOSEException {
    Instant now = Instant.now();
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .issuer(fault == Fault.OTHER_ISSUER ? "https://other.example" : url() + issuerSuffix)
            .audience(fault == Fault.OTHER_AUDIENCE ? "other" : "intarsia")
            .subject(subject)
            .claim(
                "nonce", fault == Fault.OTHER_NONCE ? "other" : authorizationRequest.get("nonce"))
            .claim("preferred_username", userInfoOnly ? null : name)
            .claim("groups", userInfoOnly ? null : groups)
            .issueTime(Date.from(now.minusSeconds(600)))
            .expirationTime(Date.from(now.plusSeconds(fault == Fault.EXPIRED ? -300 : 300)))
            .build();
    if (fault == Fault.UNSIGNED) {
      return new PlainJWT(claims).serialize();
    }
    boolean isMac = fault == Fault.SECRET_AS_KEY;
    JWSAlgorithm algorithm = isMac ? JWSAlgorithm.HS256 : JWSAlgorithm.ES256;
    SignedJWT token = new SignedJWT(new JWSHeader.Builder(algorithm).keyID("key").build(), claims);
    token.sign(
        isMac ? new MACSigner(SECRET) : new ECDSASigner(fault == Fault.OTHER_KEY ? otherKey : key));
    return token.serialize();
  }

  private static Map<String, String> form(String text) {
    Map<String, String> fields = new HashMap<>();
    for (String field : text.split("&", -1)) {
      String[] parts = field.split("=", 2);
      fields.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    return fields;
  }

  private static void send(HttpExchange exchange, Map<String, Object> object) throws IOException {
    byte[] body = JSONObjectUtils.toJSONString(object).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
