package io.intarsia.maintain.bind;

import io.intarsia.maintain.agent.RawText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replaces each byte of certain texts with an asterisk. Thread-safe. */
public final class Mask {
  public static final Mask NONE = new Mask(Set.of());
  static final int MIN_BYTES = Integer.BYTES;
  static final int MAX_BYTES = 1024;

  private final Map<Integer, List<byte[]>> textsByStart = new HashMap<>();

  /** The first two bytes of each text, which rule out most positions at once. */
  private final BitSet starts = new BitSet(1 << 16);

  /** The texts are {@link RawText}, within the limits on their length. */
  Mask(Set<String> texts) {
    for (String text : texts) {
      byte[] bytes = RawText.bytes(text);
      textsByStart.computeIfAbsent(start(bytes, 0), _ -> new ArrayList<>()).add(bytes);
      starts.set(start(bytes, 0) >>> 16);
    }
  }

  private static int start(byte[] bytes, int at) {
    return bytes[at] << 24
        | (bytes[at + 1] & 0xFF) << 16
        | (bytes[at + 2] & 0xFF) << 8
        | (bytes[at + 3] & 0xFF);
  }

  public boolean isEmpty() {
    return textsByStart.isEmpty();
  }

  /** Returns a masked copy of a range. */
  public byte[] apply(byte[] bytes, int from, int to) {
    byte[] masked = Arrays.copyOfRange(bytes, from, to);
    for (int at = from; at + MIN_BYTES <= to; at++) {
      int start = start(bytes, at);
      if (starts.get(start >>> 16)) {
        for (byte[] text : textsByStart.getOrDefault(start, List.of())) {
          if (Arrays.equals(bytes, at, Math.min(to, at + text.length), text, 0, text.length)) {
            Arrays.fill(masked, at - from, at - from + text.length, (byte) '*');
          }
        }
      }
    }
    return masked;
  }

  public String apply(String text) {
    byte[] bytes = RawText.bytes(RawText.encode(text));
    return RawText.decode(RawText.of(apply(bytes, 0, bytes.length)));
  }
}
