package io.intarsia.command.terminal;

import io.intarsia.bytes.text.ControlCharacters;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;

/** Escapes all control characters, not just those that JSON forbids, so output is terminal-safe. */
final class JsonEscapes extends CharacterEscapes {
  private static final int DELETE = 0x7f;

  @Override
  public int[] getEscapeCodesForAscii() {
    int[] codes = standardAsciiEscapesForJSON();
    codes[DELETE] = ESCAPE_STANDARD;
    return codes;
  }

  @Override
  public @Nullable SerializableString getEscapeSequence(int point) {
    return ControlCharacters.has(point)
        ? new SerializedString(String.format("\\u%04X", point))
        : null;
  }
}
