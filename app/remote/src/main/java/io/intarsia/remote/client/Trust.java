package io.intarsia.remote.client;

import io.intarsia.bytes.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Whose certificates count: those of a file, else those of the system, else those of Java.
 *
 * @param context makes connections that ask for them
 */
record Trust(SSLContext context) {
  /** Where Debian and its kin, Fedora and its kin, openSUSE and Alpine have them. */
  private static final List<Path> OF_SYSTEMS =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  static Trust of(@Nullable Path authorities) throws IOException {
    Path file =
        authorities != null
            ? authorities
            : OF_SYSTEMS.stream().filter(Files::isReadable).findFirst().orElse(null);
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(file == null ? null : read(file));
      context.init(null, managers.getTrustManagers(), null);
      return new Trust(context);
    } catch (GeneralSecurityException e) {
      throw new LibraryException(
          file + " holds no certificates (PEM) that can be used: " + e.getMessage(), e);
    }
  }

  private static KeyStore read(Path file) throws IOException, GeneralSecurityException {
    if (!Files.isReadable(file)) {
      throw new LibraryException(
          "the certificates of "
              + file
              + ", which SSL_CERT_FILE names, cannot be read: "
              + (Files.exists(file) ? "permission denied" : "there is no such file"));
    }
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    Collection<? extends Certificate> all =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(
                new ByteArrayInputStream(WrittenText.plain(Files.readAllBytes(file))));
    if (all.isEmpty()) {
      throw new CertificateException("it is empty");
    }
    for (Certificate each : all) {
      trusted.setCertificateEntry("authority" + trusted.size(), each);
    }
    return trusted;
  }

  /**
   * Why a server's certificate was not taken, and what to do.
   *
   * @param address of the server, as people write it
   */
  static String reason(Object address, SSLException e) {
    Throwable deepest = e;
    while (deepest.getCause() != null) {
      if (deepest instanceof CertificateExpiredException) {
        break;
      }
      deepest = deepest.getCause();
    }
    String said = String.valueOf(deepest.getMessage());
    return switch (deepest) {
      case CertificateExpiredException _ -> "the certificate of " + address + " has expired";
      case SSLException _ when String.valueOf(e.getMessage()).contains("SSL message") ->
          "the server at " + address + " does not speak TLS: is it http://?";
      case CertificateException _
          when said.contains("subject alternative") || said.contains("matching") ->
          "the certificate of " + address + " is for another name: " + said;
      case GeneralSecurityException _ ->
          "nobody that this machine trusts vouches for the certificate of "
              + address
              + ": SSL_CERT_FILE names a file with the authority's certificate";
      default -> "no encrypted connection to " + address + ": " + said;
    };
  }
}
