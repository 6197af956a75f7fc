package io.intarsia.maintain.rebase.boot;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Debian's trust store for Java. Its hook generates only the entries that are named {@code
 * debian:*}, and leaves those that somebody has imported with keytool.
 */
final class JavaKeystore {
  static final String PATH = "/etc/ssl/certs/java/cacerts";

  private static final int MAX_BYTES = 16 << 20;

  private JavaKeystore() {}

  /** Whether the image's keystore lacks an import or a removal that the base made by hand. */
  static boolean lacksEditOfBase(ThreeTrees trees) throws IOException {
    try {
      Map<String, Certificate> common = imported(trees.commonFiles());
      Map<String, Certificate> ours = imported(trees.ourFiles());
      Map<String, Certificate> theirs = imported(trees.theirFiles());
      Set<String> aliases = new HashSet<>(common.keySet());
      aliases.addAll(theirs.keySet());
      return aliases.stream()
          .filter(alias -> !Objects.equals(common.get(alias), theirs.get(alias)))
          .anyMatch(alias -> !Objects.equals(ours.get(alias), theirs.get(alias)));
    } catch (GeneralSecurityException e) {
      DebugLog.ignored("cannot read Java's keystore", e);
      return true;
    }
  }

  private static Map<String, Certificate> imported(SystemFiles files)
      throws IOException, GeneralSecurityException {
    byte[] bytes = SystemFiles.bytes(files.read(PATH));
    Map<String, Certificate> found = new HashMap<>();
    if (bytes.length == 0) {
      return found;
    }
    KeyStore store = KeyStore.getInstance("JKS"); // it reads PKCS #12 too
    try {
      store.load(
          new ByteArrayInputStream(bytes, 0, Math.min(bytes.length, MAX_BYTES)),
          isJks(bytes) ? null : "changeit".toCharArray());
    } catch (IOException | RuntimeException e) {
      throw new GeneralSecurityException(e);
    }
    for (String alias : Collections.list(store.aliases())) {
      if (!alias.startsWith("debian:")) {
        found.put(alias, store.getCertificate(alias));
      }
    }
    return found;
  }

  /** Its certificates can be read without the password, unlike those of PKCS #12. */
  private static boolean isJks(byte[] bytes) {
    return bytes[0] == (byte) 0xfe;
  }
}
