package io.intarsia.interop.servers;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An OpenID Connect provider on loopback, which logs everyone in as olga.test of group sales. */
final class IdentityProvider implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("key").generate();
  private volatile String nonce = "";

  IdentityProvider() throws IOException, JOSEException {
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      switch (exchange.getRequestURI().getPath()) {
        case "/authorize" -> {
          nonce = parameter(exchange, "nonce");
          String back =
              parameter(exchange, "redirect_uri") + "?code=c&state=" + parameter(exchange, "state");
          exchange.getResponseHeaders().set("Location", back);
          exchange.sendResponseHeaders(302, -1);
        }
        case "/token" -> send(exchange, Map.of("id_token", token(), "access_token", "access"));
        case "/keys" -> send(exchange, new JWKSet(key.toPublicJWK()).toJSONObject());
        default ->
            send(
                exchange,
                Map.of(
                    "issuer", url(),
                    "authorization_endpoint", url() + "/authorize",
                    "token_endpoint", url() + "/token",
                    "jwks_uri", url() + "/keys"));
      }
    } catch (JOSEException e) {
      throw new IOException(e);
    }
  }

  private static String parameter(HttpExchange exchange, String name) {
    return ("&" + exchange.getRequestURI().getQuery())
        .replaceFirst(".*&" + name + "=([^&]*).*", "$1");
  }

  private String token() throws JOSEException {
    long now = Instant.now().getEpochSecond();
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .issuer(url())
            .audience("intarsia")
            .subject("1")
            .claim("nonce", nonce)
            .claim("preferred_username", "olga.test")
            .claim("groups", List.of("sales"))
            .claim("iat", now)
            .claim("exp", now + 3600)
            .build();
    SignedJWT token =
        new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("key").build(), claims);
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }

  private static void send(HttpExchange exchange, Map<String, Object> object) throws IOException {
    byte[] body = JSONObjectUtils.toJSONString(object).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
