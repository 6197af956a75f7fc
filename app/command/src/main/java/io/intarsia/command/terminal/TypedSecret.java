package io.intarsia.command.terminal;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;

/** Reads a secret from a prompt without echo, or from standard input. */
public final class TypedSecret {
  private static final int MAX_BYTES = 1 << 13;

  private TypedSecret() {}

  /** Prompts on a terminal; otherwise reads the first line of standard input. */
  public static String ask(String prompt, Streams streams) throws IOException {
    SecretPrompt.Answer typed = streams.inIsTerminal() ? SecretPrompt.ask(prompt, streams) : null;
    if (typed != null) {
      return typed.text();
    }
    try {
      return WrittenText.firstLine(WrittenText.of(streams.in().readNBytes(MAX_BYTES)));
    } catch (CharacterCodingException e) {
      throw new IOException("standard input is not valid UTF-8 text", e);
    }
  }
}
