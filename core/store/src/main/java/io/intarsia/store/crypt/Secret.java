package io.intarsia.store.crypt;

import io.intarsia.store.error.KeyException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The secret that opens an encrypted store: a passphrase or a random key. */
public final class Secret {
  /** In bytes. */
  public static final int MAX_LENGTH = 4096;

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final byte[] bytes;
  private final boolean random;
  private final List<Secret> legacyForms;

  private Secret(byte[] bytes, boolean random) {
    this(bytes, random, List.of());
  }

  private Secret(byte[] bytes, boolean random, List<Secret> legacyForms) {
    this.bytes = bytes;
    this.random = random;
    this.legacyForms = legacyForms;
  }

  /**
   * Parses a secret. Text is a trimmed passphrase, unless it is 64 hexadecimal digits (ignoring
   * hyphens). Binary data of at least 32 bytes is a random key.
   *
   * @throws KeyException if it is empty or longer than {@link #MAX_LENGTH}
   */
  public static Secret of(byte[] bytes) throws KeyException {
    if (bytes.length > MAX_LENGTH) {
      throw new KeyException("a key can have at most " + MAX_LENGTH + " bytes");
    }
    Secret exact = exact(bytes);
    String text;
    try {
      text = decode(bytes).strip();
    } catch (CharacterCodingException e) {
      return exact;
    }
    if (text.isEmpty() || hasControls(text)) {
      return exact;
    }
    Secret clean = exact(text.getBytes(StandardCharsets.UTF_8));
    Set<Secret> legacyForms = new LinkedHashSet<>();
    legacyForms.add(exact);
    legacyForms.add(exact((BYTE_ORDER_MARK + text).getBytes(StandardCharsets.UTF_8)));
    for (String form :
        List.of(
            "%s\r\n",
            "%s\n",
            "%s",
            BYTE_ORDER_MARK + "%s\r\n",
            BYTE_ORDER_MARK + "%s\n",
            BYTE_ORDER_MARK + "%s")) {
      for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
        Secret wide = exact(form.replace("%s", text).getBytes(charset));
        if (wide.random) { // a passphrase takes a tenth of a second to try
          legacyForms.add(wide);
        }
      }
    }
    legacyForms.remove(clean);
    return new Secret(clean.bytes, clean.random, List.copyOf(legacyForms));
  }

  /** Key slots depend on these rules, which docs/internals/formats/encryption.md specifies. */
  private static String decode(byte[] bytes) throws CharacterCodingException {
    int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
    Charset charset = StandardCharsets.UTF_8;
    if (mark == 0xFEFF || hasZeroBytesAt(bytes, 0)) {
      charset = StandardCharsets.UTF_16BE;
    } else if (mark == 0xFFFE || hasZeroBytesAt(bytes, 1)) {
      charset = StandardCharsets.UTF_16LE;
    }
    String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).replace("\r\n", "\n");
  }

  /** Whether at least half of the bytes at even or odd offsets are zero, as in Latin UTF-16. */
  private static boolean hasZeroBytesAt(byte[] bytes, int first) {
    int zeros = 0;
    for (int at = first; at < bytes.length; at += 2) {
      zeros += bytes[at] == 0 ? 1 : 0;
    }
    return bytes.length > 0 && bytes.length % 2 == 0 && zeros * 4 >= bytes.length;
  }

  private static boolean hasControls(String text) {
    return text.chars().anyMatch(one -> one < ' ' && one != '\n' && one != '\r' && one != '\t');
  }

  /**
   * The variants to try: the trimmed text first, then with what a key file may have added, then as
   * a key in any grouping. That comes last, because such text is a valid passphrase too.
   */
  List<Secret> variants() {
    List<Secret> all = new ArrayList<>(List.of(this));
    all.addAll(legacyForms);
    byte[] key = typed().key();
    if (key != null) {
      all.add(new Secret(key, true));
    }
    return all;
  }

  /** Bytes that are not UTF-8, such as the dashes of Windows-1252, count as separators. */
  TypedKey typed() {
    return new TypedKey(new String(bytes, StandardCharsets.UTF_8));
  }

  /** Uses the bytes unchanged, except for one trailing line ending. */
  private static Secret exact(byte[] bytes) throws KeyException {
    if (!isText(bytes)) {
      return new Secret(bytes.clone(), bytes.length >= Primitives.KEY_LENGTH);
    }
    String text = new String(bytes, StandardCharsets.UTF_8);
    text = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    text = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    if (text.isEmpty()) {
      throw new KeyException("the key is empty");
    }
    String digits = text.strip().replace("-", "");
    return digits.length() == 2 * Primitives.KEY_LENGTH
            && digits.chars().allMatch(HexFormat::isHexDigit)
        ? new Secret(HexFormat.of().parseHex(digits), true)
        : new Secret(text.getBytes(StandardCharsets.UTF_8), false);
  }

  /** Formats a random key for people: eight groups of eight digits. */
  static String format(byte[] key) {
    String digits = HexFormat.of().formatHex(key);
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < digits.length(); at += 8) {
      text.append(at == 0 ? "" : "-").append(digits, at, at + 8);
    }
    return text.toString();
  }

  byte[] bytes() {
    return bytes;
  }

  /** Whether this is a random key, which needs no stretching. */
  boolean isRandom() {
    return random;
  }

  private static boolean isText(byte[] bytes) {
    for (byte one : bytes) {
      if (one >= 0 && one < ' ' && one != '\n' && one != '\r' && one != '\t') {
        return false;
      }
    }
    try {
      var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Secret that
        && random == that.random
        && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return "secret";
  }
}
