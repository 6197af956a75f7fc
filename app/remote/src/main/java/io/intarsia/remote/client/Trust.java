package io.intarsia.remote.client;

import io.intarsia.bytes.TrustedCertificates;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The trusted CAs: from a given file, else from the system, else from the JDK.
 *
 * @param context verifies servers against them
 */
record Trust(SSLContext context) {

  static Trust of(@Nullable Path authorities) throws LibraryException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, TrustedCertificates.of(authorities), null);
      return new Trust(context);
    } catch (IOException | GeneralSecurityException e) {
      throw new LibraryException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Explains why a server's certificate was rejected and how to fix it.
   *
   * @param address the server's address, for the message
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
          "the server at " + address + " does not use TLS: try http://";
      case CertificateException _
          when said.contains("subject alternative") || said.contains("matching") ->
          "the certificate of " + address + " does not match the host name: " + said;
      case GeneralSecurityException _ ->
          "the certificate of "
              + address
              + " is not signed by a trusted CA: set SSL_CERT_FILE to a file with the CA certificate";
      default -> "cannot establish a TLS connection to " + address + ": " + said;
    };
  }
}
