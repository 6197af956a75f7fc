package io.intarsia.remote.client;

import io.intarsia.bytes.security.TrustedCertificates;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The trusted CAs: from a given file, else from the system, else from the JDK. */
final class Trust {
  private final @Nullable Path caFile;
  private @Nullable SSLContext context;

  Trust(@Nullable Path caFile) {
    this.caFile = caFile;
  }

  /** Creates sockets that verify servers against the CAs, which are read on first use. */
  synchronized SSLSocketFactory sockets() throws LibraryException {
    try {
      if (context == null) {
        SSLContext created = SSLContext.getInstance("TLS");
        created.init(null, TrustedCertificates.of(caFile), null);
        context = created;
      }
      return context.getSocketFactory();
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
    Throwable rootCause = e;
    while (rootCause.getCause() != null) {
      if (rootCause instanceof CertificateExpiredException) {
        break;
      }
      rootCause = rootCause.getCause();
    }
    Class<?> type = rootCause.getClass();
    String detail = String.valueOf(rootCause.getMessage());
    return switch (rootCause) {
      case CertificateExpiredException _ -> "the certificate of " + address + " has expired";
      case SSLException _ when type == SSLException.class ->
          "cannot establish a TLS connection to %s: %s; if the server does not use TLS, try http://"
              .formatted(address, detail);
      // Other problems with a certificate have an exception class or a cause of their own.
      case CertificateException _ when type == CertificateException.class ->
          "the certificate of " + address + " does not match the host name: " + detail;
      case GeneralSecurityException _ ->
          "the certificate of "
              + address
              + " is not signed by a trusted CA: set SSL_CERT_FILE to a file with the CA certificate";
      default -> "cannot establish a TLS connection to " + address + ": " + detail;
    };
  }
}
