package io.intarsia.bytes.security;

import io.intarsia.bytes.text.WrittenText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The CAs that TLS clients trust. The bundled Java runtime does not know those of the system. */
public final class TrustedCertificates {
  /** The size limit of a bundle; that of a distribution may exceed 1 MiB. */
  public static final int MAX_MEBIBYTES = 16;

  /** The CA bundles of Debian, Fedora and RHEL (new, then old), SUSE (both), and Alpine. */
  private static final List<Path> SYSTEM_BUNDLES =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/var/lib/ca-certificates/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  private TrustedCertificates() {}

  /**
   * Trusts the CAs in a file, else those of the system, else those of Java.
   *
   * @param file the value of SSL_CERT_FILE
   */
  public static TrustManager[] of(@Nullable Path file) throws IOException {
    return load(file, false);
  }

  /** Trusts the CAs in this process's SSL_CERT_FILE, else those of the system, and Java's too. */
  public static TrustManager[] withJavaDefaults() throws IOException {
    String file = System.getenv().getOrDefault("SSL_CERT_FILE", "");
    return load(file.isEmpty() ? null : Path.of(file), true);
  }

  /** The system's CA bundle, or null if only Java's CAs are known. */
  public static @Nullable Path systemBundle() {
    return SYSTEM_BUNDLES.stream()
        .filter(each -> Files.isReadable(each) && each.toFile().length() > 0)
        .findFirst()
        .orElse(null);
  }

  private static TrustManager[] load(@Nullable Path named, boolean addJava) throws IOException {
    Path file = named != null ? named : systemBundle();
    try {
      if (file == null) {
        return managers(null);
      }
      List<Certificate> all = new ArrayList<>(read(file));
      if (addJava) {
        all.addAll(List.of(((X509TrustManager) managers(null)[0]).getAcceptedIssuers()));
      }
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      for (Certificate each : all) {
        trusted.setCertificateEntry("ca" + trusted.size(), each);
      }
      return managers(trusted);
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " contains no valid PEM certificates: " + e.getMessage(), e);
    }
  }

  private static TrustManager[] managers(@Nullable KeyStore trusted)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return factory.getTrustManagers();
  }

  private static Collection<? extends Certificate> read(Path file)
      throws IOException, CertificateException {
    if (!Files.isReadable(file)) {
      throw new IOException(
          "cannot read "
              + file
              + " (SSL_CERT_FILE): "
              + (Files.exists(file) ? "permission denied" : "no such file"));
    }
    byte[] pem = WrittenText.read(file, MAX_MEBIBYTES).getBytes(StandardCharsets.UTF_8);
    Collection<? extends Certificate> all =
        CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem));
    if (all.isEmpty()) {
      throw new CertificateException("the file is empty");
    }
    return all;
  }
}
