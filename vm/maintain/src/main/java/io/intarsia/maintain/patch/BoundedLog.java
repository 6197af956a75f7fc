package io.intarsia.maintain.patch;

import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.maintain.agent.ProgramLog;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the start and the end of what programs print. Thread-safe. */
final class BoundedLog implements ProgramLog {
  private static final int HEAD_BYTES = PatchEvidence.MAX_LOG_CHARS / 4;
  private static final int TAIL_BYTES = PatchEvidence.MAX_LOG_CHARS - HEAD_BYTES;

  /** Longer lines are taken in parts, because the search for passwords is not linear. */
  private static final Pattern LINE = Pattern.compile("[^\n]{1,4096}");

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private long cutBytes;

  @Override
  public synchronized void write(byte[] bytes) {
    kept.writeBytes(bytes);
    if (kept.size() > 2 * PatchEvidence.MAX_LOG_CHARS) {
      byte[] all = kept.toByteArray();
      kept.reset();
      kept.write(all, 0, HEAD_BYTES);
      kept.write(all, all.length - TAIL_BYTES, TAIL_BYTES);
      cutBytes += all.length - kept.size();
    }
  }

  synchronized EvidenceLog toEvidence() {
    byte[] all = kept.toByteArray();
    return cutBytes == 0
        ? EvidenceLog.of(plain(all))
        : new EvidenceLog(
            plain(Arrays.copyOf(all, HEAD_BYTES)),
            cutBytes,
            plain(Arrays.copyOfRange(all, HEAD_BYTES, all.length)));
  }

  /** Without escape sequences, and without the passwords in the URLs of repositories. */
  private static String plain(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8).replaceAll("\r\n?", "\n");
    return LINE.matcher(text)
        .replaceAll(line ->
            Matcher.quoteReplacement(Passwords.hidden(ConsoleLog.withoutControls(line.group()))));
  }
}
