package io.intarsia.maintain.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.security.MessageDigests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A host's cache of plans, with a file for each. A plan names an image's packages and URLs, so it
 * is encrypted with a key from its inputs, which only a reader of the version knows. A failure only
 * costs a later run a check.
 */
final class PlanFiles {
  /** Bounds the cache, and the effect of anything that the indexes do not show. */
  private static final Duration MAX_AGE = Duration.ofDays(30);

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final Path directory;

  PlanFiles(Path directory) {
    this.directory = directory;
    Instant oldest = Instant.now().minus(MAX_AGE);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot delete old checks for updates", e);
    }
  }

  UpdatePlan read(String inputs) {
    try {
      byte[] stored = Files.readAllBytes(file(inputs));
      byte[] text =
          cipher(Cipher.DECRYPT_MODE, inputs, stored)
              .doFinal(stored, NONCE_BYTES, stored.length - NONCE_BYTES);
      return new UpdatePlan(new String(text, UTF_8).lines().toList());
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      DebugLog.ignored("no earlier check for updates", e);
      return UpdatePlan.UNKNOWN;
    }
  }

  void write(String inputs, UpdatePlan plan) {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    try {
      byte[] text = String.join("\n", plan.lines()).getBytes(UTF_8);
      byte[] sealed = cipher(Cipher.ENCRYPT_MODE, inputs, nonce).doFinal(text);
      byte[] stored =
          ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
      CacheTag.add(Files.createDirectories(directory));
      AtomicFile.replace(file(inputs), file -> Files.write(file, stored));
    } catch (IOException | GeneralSecurityException e) {
      DebugLog.ignored("cannot save a check for updates", e);
    }
  }

  void delete(String inputs) {
    try {
      Files.deleteIfExists(file(inputs));
    } catch (IOException e) {
      DebugLog.ignored("cannot delete a check for updates", e);
    }
  }

  private static Cipher cipher(int mode, String inputs, byte[] nonce)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(digest("key " + inputs), "AES"),
        new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }

  private Path file(String inputs) {
    return directory.resolve(HexFormat.of().formatHex(digest("name " + inputs)));
  }

  private static byte[] digest(String text) {
    return MessageDigests.sha256().digest(text.getBytes(UTF_8));
  }
}
