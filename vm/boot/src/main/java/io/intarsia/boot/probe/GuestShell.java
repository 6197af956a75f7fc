package io.intarsia.boot.probe;

import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.bytes.text.ShellQuoting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs scripts as root in a guest, through its guest agent or SSH. */
record GuestShell(Transport transport) {
  /** With a pipe in place of the file, a background process would keep the script from ending. */
  private static final String CAPTURE =
      """
      log=$(mktemp /run/intarsia.XXXXXX 2>/dev/null || mktemp) || exit
      /bin/sh -c %s </dev/null >"$log" 2>&1
      echo "intarsia-status $?"
      cut=$(($(wc -c <"$log") - 65536 - 196608))
      if test "$cut" -gt 0; then
        head -c 65536 "$log" && echo && echo "[$cut bytes were cut here]" && tail -c 196608 "$log"
      else
        cat "$log"
      fi
      rm -f "$log"
      """;

  private static final Pattern STATUS = Pattern.compile("intarsia-status ([0-9]{1,3})\n");

  @FunctionalInterface
  interface Transport {
    /** Returns a script's standard output; null if it did not finish. */
    @Nullable String output(String script, Duration timeout) throws IOException;
  }

  /** A script's exit status, and both output streams without control characters. */
  record Result(int status, String output) {}

  /** Returns null if the script did not finish in time, or the connection was lost. */
  @Nullable Result run(String script, Duration timeout) throws IOException {
    String output = transport.output(CAPTURE.formatted(ShellQuoting.of(script)), timeout);
    if (output == null) {
      return null;
    }
    Matcher status = STATUS.matcher(output);
    return status.find()
        ? new Result(
            Integer.parseInt(status.group(1)),
            ConsoleLog.plainText(output.substring(status.end()).getBytes(StandardCharsets.UTF_8)))
        : null;
  }
}
