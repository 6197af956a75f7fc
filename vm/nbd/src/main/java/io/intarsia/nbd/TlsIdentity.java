package io.intarsia.nbd;

import io.intarsia.bytes.security.TrustedCertificates;
import io.intarsia.bytes.text.WrittenText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** A server's certificate, and the CA that its clients must use. */
public final class TlsIdentity {

  private final SSLContext context;
  private final boolean requiresClientCertificate;

  private TlsIdentity(SSLContext context, boolean requiresClientCertificate) {
    this.context = context;
    this.requiresClientCertificate = requiresClientCertificate;
  }

  /**
   * Reads PEM files.
   *
   * @param certificates the chain, with the server's certificate first
   * @param ca the CA that must have signed client certificates; null to accept all clients
   * @param notes notified if the certificate or key is replaced by an invalid file
   */
  public static TlsIdentity load(
      Path certificates, Path key, @Nullable Path ca, Consumer<String> notes) throws IOException {
    KeyManager[] keys = {new KeyFiles(certificates, key, notes)};
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, ca == null ? null : trust(ca).getTrustManagers(), null);
      return new TlsIdentity(context, ca != null);
    } catch (GeneralSecurityException e) {
      throw new IOException("the CA certificate " + ca + " cannot be used: " + e.getMessage(), e);
    }
  }

  static X509ExtendedKeyManager keys(Path certificates, Path key) throws IOException {
    try {
      char[] noPassword = new char[0];
      Certificate[] chain = certificates(certificates).toArray(new Certificate[0]);
      PrivateKey own =
          KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
              .generatePrivate(PemKey.read(key));
      if (!isPair(own, chain[0].getPublicKey())) {
        throw new IOException(key + " does not match the certificate in " + certificates);
      }
      KeyStore store = emptyStore();
      store.setKeyEntry("server", own, noPassword, chain);
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, noPassword);
      return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IOException(
          certificates + " and " + key + " cannot be used together: " + e.getMessage(), e);
    }
  }

  private static boolean isPair(PrivateKey own, PublicKey publicKey)
      throws GeneralSecurityException {
    String algorithm =
        switch (own.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> own.getAlgorithm();
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(own);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    return signature.verify(signed);
  }

  private static TrustManagerFactory trust(Path ca) throws IOException, GeneralSecurityException {
    KeyStore trusted = emptyStore();
    for (Certificate each : certificates(ca)) {
      trusted.setCertificateEntry("ca" + trusted.size(), each);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return factory;
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static Collection<? extends Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    Collection<? extends Certificate> all;
    String pem = WrittenText.read(file, TrustedCertificates.MAX_MEBIBYTES);
    try (InputStream in = new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))) {
      all = CertificateFactory.getInstance("X.509").generateCertificates(in);
    } catch (CertificateException e) {
      throw new IOException(file + " contains no valid PEM certificate: " + e.getMessage(), e);
    }
    if (all.isEmpty()) {
      throw new IOException(file + " contains no certificate");
    }
    return all;
  }

  /** Starts TLS as a client, verifying the host name with the address's certificates, if any. */
  static Socket connect(Socket plain, NbdAddress address) throws IOException {
    Path directory = address.certificates();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      Path own = directory == null ? null : directory.resolve("client-cert.pem");
      boolean hasOwn = own != null && Files.exists(own);
      Path ca = directory == null ? null : directory.resolve("ca-cert.pem");
      context.init(
          hasOwn && own != null
              ? new KeyManager[] {keys(own, own.resolveSibling("client-key.pem"))}
              : null,
          ca == null ? TrustedCertificates.withJavaDefaults() : trust(ca).getTrustManagers(),
          null);
      SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(plain, address.host(), address.port(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (GeneralSecurityException e) {
      throw new IOException("invalid certificates in " + directory + ": " + e.getMessage(), e);
    }
  }

  /** For servers that encrypt connections themselves. */
  public SSLContext context() {
    return context;
  }

  /** Runs the server side of the TLS handshake. */
  Socket accept(Socket client) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(client, InputStream.nullInputStream(), true);
    socket.setUseClientMode(false);
    if (requiresClientCertificate) {
      socket.setNeedClientAuth(true);
      // With TLS 1.3, GnuTLS (used by QEMU and libnbd) sends no RSA client certificate to the JDK.
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
    }
    socket.startHandshake();
    return socket;
  }
}
