import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/**
 * Writes a Java trust store with the CA certificates in a directory. Run by ./package as {@code
 * java TrustStore.java DIRECTORY CACERTS}.
 */
final class TrustStore {
  private TrustStore() {}

  public static void main(String[] args) throws IOException, GeneralSecurityException {
    // Unlike PKCS #12, JKS lets Java read the certificates without the password.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    CertificateFactory certificates = CertificateFactory.getInstance("X.509");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(args[0]), "*.crt")) {
      for (Path file : files) {
        try (InputStream in = Files.newInputStream(file)) {
          store.setCertificateEntry("ca" + store.size(), certificates.generateCertificate(in));
        }
      }
    }
    if (store.size() == 0) {
      throw new IOException(args[0] + " contains no certificates");
    }
    try (OutputStream out = Files.newOutputStream(Path.of(args[1]))) {
      store.store(out, "changeit".toCharArray());
    }
  }
}
