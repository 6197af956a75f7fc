package io.intarsia.remote.download;

import io.intarsia.library.error.LibraryException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureSubpacketVector;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/** Verifies OpenPGP signatures. As with gpgv, every key in the keyring is trusted. */
final class Keyring {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final Set<Integer> WEAK_HASHES =
      Set.of(
          HashAlgorithmTags.MD2,
          HashAlgorithmTags.MD5,
          HashAlgorithmTags.SHA1,
          HashAlgorithmTags.RIPEMD160);

  private final String name;
  private final List<PGPPublicKeyRing> certificates;
  private final boolean hasSkippedKeys;
  private final Set<Long> revoked = new HashSet<>();

  /** Reads binary or armored keys, or a GnuPG keybox. */
  Keyring(String name, byte[] file) throws LibraryException {
    this.name = name;
    OpenPgpFile keys = OpenPgpFile.of(file);
    certificates = keys.certificates();
    hasSkippedKeys = keys.hasSkippedKeys();
    for (PGPPublicKeyRing certificate : certificates) {
      for (PGPPublicKey key : certificate) {
        if (key.getSignaturesOfType(PGPSignature.SUBKEY_REVOCATION).hasNext()) {
          revoked.add(key.getKeyID());
        }
      }
    }
    // A revocation certificate may stand anywhere in the file.
    for (PGPSignature signature : keys.signatures()) {
      if (signature.getSignatureType() == PGPSignature.KEY_REVOCATION) {
        revoked.add(signature.getKeyID());
      }
    }
    if (certificates.isEmpty()) {
      throw new LibraryException(
          name
              + " has no readable OpenPGP public keys, in binary form or as UTF-8 text; create a keyring with 'gpg --export KEY'");
    }
  }

  /** Returns the fingerprint of the primary key behind the first good signature. */
  String verify(String what, byte[] data, byte[] signatureFile) throws LibraryException {
    String problem = "not an OpenPGP signature";
    boolean isKeyKnown = false;
    for (PGPSignature signature : OpenPgpFile.of(signatureFile).signatures()) {
      if (!isKeyKnown) {
        problem =
            "signing key "
                + HEX.toHexDigits(signature.getKeyID())
                + " is not in "
                + name
                + (hasSkippedKeys ? ", or is of an unsupported type" : "");
      }
      for (PGPPublicKeyRing certificate : certificates) {
        PGPPublicKey key = certificate.getPublicKey(signature.getKeyID());
        if (key != null) {
          isKeyKnown = true;
          try {
            requireGood(signature, data, key);
            requireValid(key, certificate.getPublicKey());
            return HEX.formatHex(certificate.getPublicKey().getFingerprint());
          } catch (PGPException | RuntimeException e) {
            problem = String.valueOf(e.getMessage());
          }
        }
      }
    }
    throw new LibraryException("bad signature on " + what + ": " + problem);
  }

  private static void requireGood(PGPSignature signature, byte[] data, PGPPublicKey key)
      throws PGPException {
    int type = signature.getSignatureType();
    if (WEAK_HASHES.contains(signature.getHashAlgorithm())) {
      throw new PGPException("the signature uses an insecure hash algorithm");
    }
    signature.init(new BcPGPContentVerifierBuilderProvider(), key);
    signature.update(data);
    if ((type != PGPSignature.BINARY_DOCUMENT && type != PGPSignature.CANONICAL_TEXT_DOCUMENT)
        || !signature.verify()) {
      throw new PGPException("the checksum list does not match the signature");
    }
    PGPSignatureSubpacketVector signed = signature.getHashedSubPackets();
    requireUnexpired(
        "the signature",
        signature.getCreationTime().toInstant(),
        signed == null ? 0 : signed.getSignatureExpirationTime(),
        "");
  }

  private void requireValid(PGPPublicKey key, PGPPublicKey primary) throws PGPException {
    for (PGPPublicKey each : List.of(primary, key)) {
      String shown = "key " + HEX.formatHex(each.getFingerprint());
      if (revoked.contains(each.getKeyID())) {
        throw new PGPException(shown + " has been revoked");
      }
      requireUnexpired(
          shown, each.getCreationTime().toInstant(), each.getValidSeconds(), "; update " + name);
    }
    if (!key.isMasterKey() && !isBound(key, primary)) {
      throw new PGPException("the signing subkey is not certified by its primary key");
    }
  }

  private static boolean isBound(PGPPublicKey subkey, PGPPublicKey primary) throws PGPException {
    for (var all = subkey.getSignaturesOfType(PGPSignature.SUBKEY_BINDING); all.hasNext(); ) {
      PGPSignature binding = all.next();
      binding.init(new BcPGPContentVerifierBuilderProvider(), primary);
      if (binding.verifyCertification(primary, subkey)) {
        return true;
      }
    }
    return false;
  }

  private static void requireUnexpired(
      String what, Instant created, long validSeconds, String advice) throws PGPException {
    Instant end = created.plusSeconds(validSeconds);
    if (validSeconds != 0 && end.isBefore(Instant.now())) {
      throw new PGPException(
          what + " expired on " + LocalDate.ofInstant(end, ZoneOffset.UTC) + advice);
    }
  }

  static boolean isSignature(byte[] file) {
    return !OpenPgpFile.of(file).signatures().isEmpty();
  }
}
