package io.intarsia.nbd;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/** Reads private keys in PKCS #8, or in the traditional RSA and EC formats that certtool writes. */
final class PemKey {
  private PemKey() {}

  /** Reads the first key in a file, which may also have certificates and parameters. */
  static PKCS8EncodedKeySpec read(Path file) throws IOException {
    String text = WrittenText.read(file);
    boolean isEncrypted = false;
    try (PEMParser in = new PEMParser(new StringReader(text))) {
      for (Object block = in.readObject(); block != null; block = in.readObject()) {
        if (block instanceof PrivateKeyInfo key) {
          return new PKCS8EncodedKeySpec(key.getEncoded());
        } else if (block instanceof PEMKeyPair pair) {
          return new PKCS8EncodedKeySpec(pair.getPrivateKeyInfo().getEncoded());
        }
        isEncrypted |=
            block instanceof PEMEncryptedKeyPair || block instanceof PKCS8EncryptedPrivateKeyInfo;
      }
    } catch (IOException | RuntimeException e) {
      throw new IOException(file + " contains an invalid private key: " + e.getMessage(), e);
    }
    throw new IOException(
        isEncrypted
            ? file + " is encrypted; decrypt it with 'openssl pkey -in " + file + " -out NEW'"
            : file + " contains no private key in PEM format");
  }
}
