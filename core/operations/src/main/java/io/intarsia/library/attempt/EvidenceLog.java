package io.intarsia.library.attempt;

import java.nio.charset.StandardCharsets;

/**
 * Output from a guest, of which the middle may have been cut. It is untrusted.
 *
 * @param cutBytes how much is missing between the head and the tail
 */
public record EvidenceLog(String head, long cutBytes, String tail) {
  public static EvidenceLog of(String text) {
    return new EvidenceLog(text, 0, "");
  }

  /** With a line in place of what was cut. */
  public String text() {
    return cutBytes == 0 ? head + tail : head + "\n[" + cutBytes + " bytes were cut here]\n" + tail;
  }

  /** Errors come last, so the tail gets three quarters. */
  EvidenceLog atMost(int chars) {
    if (head.length() + tail.length() <= chars) {
      return this;
    }
    String start = cutBytes == 0 ? head + tail : head;
    String end = cutBytes == 0 ? start : tail;
    String newHead = start.substring(0, Math.min(start.length(), chars / 4));
    String newTail = end.substring(Math.max(0, end.length() - (chars - newHead.length())));
    long cut = bytes(head) + bytes(tail) - bytes(newHead) - bytes(newTail);
    return new EvidenceLog(newHead, cutBytes + cut, newTail);
  }

  private static long bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
