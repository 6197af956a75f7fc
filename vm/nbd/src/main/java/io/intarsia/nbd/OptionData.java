package io.intarsia.nbd;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Parses the data of an option; malformed data rejects the option. */
final class OptionData {
  private final ByteBuffer bytes;

  OptionData(byte[] bytes) {
    this.bytes = ByteBuffer.wrap(bytes);
  }

  int number() throws OptionException {
    return require(Integer.BYTES).getInt();
  }

  int shortNumber() throws OptionException {
    return Short.toUnsignedInt(require(Short.BYTES).getShort());
  }

  private ByteBuffer require(int length) throws OptionException {
    if (bytes.remaining() < length) {
      throw invalid("the option is truncated");
    }
    return bytes;
  }

  /** A length-prefixed string. */
  String string() throws OptionException {
    return string(number());
  }

  /** All that is left. */
  String rest() throws OptionException {
    return string(bytes.remaining());
  }

  private String string(int length) throws OptionException {
    if (length < 0 || length > Protocol.MAX_STRING || length > bytes.remaining()) {
      throw invalid("a name is truncated or longer than 4096 bytes");
    }
    byte[] text = new byte[length];
    bytes.get(text);
    String string = new String(text, StandardCharsets.UTF_8);
    if (string.indexOf('\0') >= 0) {
      throw invalid("a name contains a NUL byte");
    }
    return string;
  }

  void end() throws OptionException {
    if (bytes.hasRemaining()) {
      throw invalid("the option has trailing data");
    }
  }

  private static OptionException invalid(String message) {
    return new OptionException(Protocol.REP_ERR_INVALID, message);
  }
}
