package io.intarsia.store.crypt;

import io.intarsia.store.error.KeyException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The secret that opens an encrypted store: a passphrase, a binary key or a hexadecimal key. */
public final class Secret {
  /** In bytes. */
  public static final int MAX_LENGTH = 4096;

  private final byte[] bytes;
  private final boolean random;
  private final @Nullable Flaw flaw;
  private final List<Secret> earlierForms;

  /** Why a secret must not become a new key, and why a key that has it should be replaced. */
  enum Flaw {
    BLANK("is blank", "check the file or command that supplies it"),
    UNDECODED(
        "has characters that could not be decoded",
        "use UTF-8, or a locale that matches the terminal"),
    CONTROLS("contains control characters", "type it again without cursor or function keys"),
    NOT_TEXT(
        "is neither UTF-8 text nor a binary key of at least 32 bytes",
        "save the passphrase as UTF-8"),
    NOT_STRETCHED("is text that is not protected by Argon2id", "save the passphrase as UTF-8"),
    NOT_NORMALIZED("depends on how its text was saved", "save the passphrase as UTF-8");

    private final String cause;
    private final String remedy;

    Flaw(String cause, String remedy) {
      this.cause = cause;
      this.remedy = remedy;
    }

    String advice(int slotId) {
      return "key %d %s; replace it: run 'intarsia key add', and then 'intarsia key remove %d'"
          .formatted(slotId, cause, slotId);
    }
  }

  Secret(byte[] bytes, boolean random, @Nullable Flaw flaw) {
    this(bytes, random, flaw, List.of());
  }

  private Secret(byte[] bytes, boolean random, @Nullable Flaw flaw, List<Secret> earlierForms) {
    this.bytes = bytes;
    this.random = random;
    this.flaw = flaw;
    this.earlierForms = earlierForms;
  }

  /**
   * Parses the content of a key file. Text is a passphrase, which is trimmed and normalized, unless
   * it is 64 hexadecimal digits (ignoring hyphens). Other data is a binary key. Blank text, and
   * binary data of less than 32 bytes, can open a store but cannot become a new key.
   *
   * @throws KeyException if it is empty or longer than {@link #MAX_LENGTH}
   */
  public static Secret of(byte[] bytes) throws KeyException {
    List<Secret> earlier = EarlierSecrets.of(requireShort(bytes));
    String text = SecretText.decode(bytes);
    if (text != null && !SecretText.hasControls(text.strip())) {
      return ofText(text, earlier);
    }
    Flaw flaw = bytes.length < Primitives.KEY_LENGTH ? Flaw.NOT_TEXT : null;
    return new Secret(bytes.clone(), false, flaw, earlier);
  }

  /**
   * Parses a line from a terminal, which is never a binary key.
   *
   * @param asUtf8 the same bytes read as UTF-8, with U+FFFD for each invalid sequence
   * @throws KeyException if it is empty or longer than {@link #MAX_LENGTH}
   */
  public static Secret typed(String text, String asUtf8) throws KeyException {
    return ofText(text, EarlierSecrets.of(requireShort(asUtf8.getBytes(StandardCharsets.UTF_8))));
  }

  private static byte[] requireShort(byte[] bytes) throws KeyException {
    if (bytes.length > MAX_LENGTH) {
      throw new KeyException("a key can have at most " + MAX_LENGTH + " bytes");
    }
    return bytes;
  }

  private static Secret ofText(String text, List<Secret> earlier) {
    String normal = SecretText.normalize(text);
    byte[] key = SecretText.hexadecimalKey(normal);
    return key != null
        ? new Secret(key, true, null, earlier)
        : new Secret(
            normal.getBytes(StandardCharsets.UTF_8), false, SecretText.flaw(normal), earlier);
  }

  /** Throws {@link KeyException} if this secret must not become a new key. */
  public void requireSound() throws KeyException {
    if (flaw != null) {
      throw new KeyException("the new key " + flaw.cause + "; " + flaw.remedy);
    }
  }

  /**
   * The forms to try: this one, those of earlier releases, and then the text as a key in any
   * grouping. That comes last, because such text is a valid passphrase too. A sound form that needs
   * no stretching comes first, since it takes no time.
   */
  List<Secret> variants() {
    Set<Secret> all = new LinkedHashSet<>();
    for (Secret form : earlierForms) {
      if (form.random && form.flaw == null) {
        all.add(form);
      }
    }
    all.add(this);
    all.addAll(earlierForms);
    if (!random) {
      byte[] key = typed().key();
      if (key != null) {
        all.add(new Secret(key, true, null));
      }
    }
    return List.copyOf(all);
  }

  /** Why this secret may have opened no slot. */
  String mismatch() {
    String mistake = typed().mistake();
    if (mistake != null) {
      return mistake;
    }
    return flaw == null ? "no key slot of the store matches" : "it " + flaw.cause;
  }

  /** Bytes that are not UTF-8, such as the dashes of Windows-1252, count as separators. */
  private TypedKey typed() {
    return new TypedKey(new String(bytes, StandardCharsets.UTF_8));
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

  /** Whether it is used without stretching. */
  boolean isRandom() {
    return random;
  }

  @Nullable Flaw flaw() {
    return flaw;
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
