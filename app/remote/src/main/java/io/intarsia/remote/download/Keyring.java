package io.intarsia.remote.download;

import io.intarsia.bytes.WrittenText;
import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.PGPSignatureSubpacketVector;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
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
  private static final int KEYBOX_OPENPGP = 2;

  private final String name;
  private final List<PGPPublicKeyRing> certificates = new ArrayList<>();
  private final Set<Long> revoked = new HashSet<>();

  /** Reads binary or armored keys, or a GnuPG keybox. */
  Keyring(String name, byte[] file) throws LibraryException {
    this.name = name;
    for (Object packet : packets(file)) {
      if (packet instanceof PGPPublicKeyRing certificate) {
        certificates.add(certificate);
        for (PGPPublicKey key : certificate) {
          key.getSignatures().forEachRemaining(each -> noteRevocation(each, key.getKeyID()));
        }
      } else if (packet instanceof PGPSignatureList signatures) {
        signatures.forEach(each -> noteRevocation(each, each.getKeyID()));
      }
    }
    if (certificates.isEmpty()) {
      throw new LibraryException(
          name + " has no readable OpenPGP public keys; create a keyring with 'gpg --export KEY'");
    }
  }

  private void noteRevocation(PGPSignature signature, long keyId) {
    switch (signature.getSignatureType()) {
      case PGPSignature.KEY_REVOCATION -> revoked.add(signature.getKeyID());
      case PGPSignature.SUBKEY_REVOCATION -> revoked.add(keyId);
      default -> {}
    }
  }

  /** Returns the fingerprint of the primary key behind the first good signature. */
  String verify(String what, byte[] data, byte[] signatureFile) throws LibraryException {
    String problem = "not an OpenPGP signature";
    boolean isKeyKnown = false;
    for (PGPSignature signature : signatures(signatureFile)) {
      if (!isKeyKnown) {
        problem = "signing key " + HEX.toHexDigits(signature.getKeyID()) + " is not in " + name;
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
    return !signatures(file).isEmpty();
  }

  private static List<PGPSignature> signatures(byte[] file) {
    List<PGPSignature> signatures = new ArrayList<>();
    for (Object packet : packets(file)) {
      if (packet instanceof PGPSignatureList list) {
        list.forEach(signatures::add);
      }
    }
    return signatures;
  }

  /** Returns nothing for a malformed file, since the unreadable part could be a revocation. */
  private static List<Object> packets(byte[] file) {
    List<Object> packets = new ArrayList<>();
    try {
      BcPGPObjectFactory reader = new BcPGPObjectFactory(binary(file));
      for (Object each = reader.nextObject(); each != null; each = reader.nextObject()) {
        if (!(each instanceof PGPPublicKeyRing || each instanceof PGPSignatureList)) {
          return List.of();
        }
        packets.add(each);
      }
      return packets;
    } catch (IOException | RuntimeException e) {
      return List.of();
    }
  }

  private static byte[] binary(byte[] file) throws IOException {
    ByteArrayOutputStream packets = new ByteArrayOutputStream();
    if (new String(file, StandardCharsets.ISO_8859_1).startsWith("KBXf", 8)) {
      // Each blob has its length at 0, its type at 4, and the offset and length of its key at 8.
      ByteBuffer box = ByteBuffer.wrap(file);
      for (int at = 0; at < file.length; at += Math.max(1, box.getInt(at))) {
        if (box.get(at + 4) == KEYBOX_OPENPGP) {
          int length = box.getInt(at + 12);
          packets.write(
              file,
              at + Objects.checkFromIndexSize(box.getInt(at + 8), length, box.getInt(at)),
              length);
        }
      }
      return packets.toByteArray();
    }
    String[] blocks =
        new String(WrittenText.plain(file), StandardCharsets.ISO_8859_1)
            .split("(?m)^-----BEGIN PGP ", -1);
    for (int i = 1; i < blocks.length; i++) {
      byte[] block = ("-----BEGIN PGP " + blocks[i]).getBytes(StandardCharsets.ISO_8859_1);
      try (ArmoredInputStream in = new ArmoredInputStream(new ByteArrayInputStream(block))) {
        in.transferTo(packets);
      }
    }
    return blocks.length == 1 ? file : packets.toByteArray();
  }
}
