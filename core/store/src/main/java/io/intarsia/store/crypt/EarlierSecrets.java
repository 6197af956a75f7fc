package io.intarsia.store.crypt;

import static io.intarsia.store.crypt.SecretText.BYTE_ORDER_MARK;

import io.intarsia.store.crypt.Secret.Flaw;
import io.intarsia.store.error.KeyException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The forms in which releases up to 0.8.0 put a secret into a key slot. Specified in
 * docs/internals/formats/encryption.md.
 */
final class EarlierSecrets {
  private EarlierSecrets() {}

  /** Throws {@link KeyException} if the secret is empty, which no release has accepted. */
  static List<Secret> of(byte[] bytes) throws KeyException {
    String decoded = SecretText.decode(bytes);
    String text = decoded == null ? "" : decoded.strip();
    if (decoded == null || SecretText.hasControls(text)) {
      return List.of(exact(bytes, binaryFlaw(bytes)));
    }
    Flaw flaw = Objects.requireNonNullElse(SecretText.flaw(text), Flaw.NOT_NORMALIZED);
    if (text.isEmpty()) {
      return List.of(exact(bytes, flaw));
    }
    List<Secret> forms = new ArrayList<>();
    for (String form :
        List.of(text, Normalizer.normalize(text, Normalizer.Form.NFD), BYTE_ORDER_MARK + text)) {
      forms.add(exact(form.getBytes(StandardCharsets.UTF_8), flaw));
    }
    Secret whole = exact(bytes, flaw);
    forms.add(whole.isRandom() ? exact(bytes, Flaw.NOT_STRETCHED) : whole);
    for (String mark : List.of("", BYTE_ORDER_MARK)) {
      for (String end : List.of("\r\n", "\n", "")) {
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
          Secret wide = exact((mark + text + end).getBytes(charset), Flaw.NOT_STRETCHED);
          if (wide.isRandom()) { // a passphrase takes a tenth of a second to try
            forms.add(wide);
          }
        }
      }
    }
    return forms;
  }

  /** Of 32 random bytes, hardly ever are three quarters printable ASCII and none a control code. */
  private static @Nullable Flaw binaryFlaw(byte[] bytes) {
    if (bytes.length < Primitives.KEY_LENGTH) {
      return Flaw.NOT_TEXT;
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    long ascii = text.chars().filter(one -> one < 0x7f).count();
    return !SecretText.hasControls(text) && ascii * 4 >= bytes.length * 3L
        ? Flaw.NOT_STRETCHED
        : null;
  }

  /** Uses the bytes unchanged, except for one trailing line ending after UTF-8 text. */
  private static Secret exact(byte[] bytes, @Nullable Flaw flaw) throws KeyException {
    String text = SecretText.decode(bytes, StandardCharsets.UTF_8);
    if (text == null || SecretText.hasControls(text)) {
      return new Secret(bytes.clone(), bytes.length >= Primitives.KEY_LENGTH, flaw);
    }
    text = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    text = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    if (text.isEmpty()) {
      throw new KeyException("the key is empty");
    }
    byte[] key = SecretText.hexadecimalKey(text);
    return key != null
        ? new Secret(key, true, null)
        : new Secret(text.getBytes(StandardCharsets.UTF_8), false, flaw);
  }
}
