package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Console;
import io.intarsia.boot.qemu.Qemu;
import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Connects this process's terminal to a guest's serial console. */
final class SerialTerminal {
  /** Ctrl-], as in virsh and telnet. */
  private static final int ESCAPE = 0x1d;

  private static final int BACKLOG_CHARS = 4000;

  private final Console console;
  private final OutputStream stdout = new FileOutputStream(FileDescriptor.out);
  private final String explanation;
  private volatile boolean typed;
  private int shownChars;
  private boolean explainedAtPrompt;

  private SerialTerminal(Console console, String explanation) {
    this.console = console;
    this.explanation = explanation;
    this.shownChars = Math.max(0, console.log().text().length() - BACKLOG_CHARS);
    this.explainedAtPrompt = console.log().success() != null;
  }

  /**
   * Returns when the guest has stopped, the user presses Ctrl-], the input ends, or {@code stop} is
   * true.
   *
   * @param explanation repeated once the boot messages have scrolled it away
   */
  static void attach(Qemu qemu, String explanation, BooleanSupplier stop) throws IOException {
    SerialTerminal terminal = new SerialTerminal(qemu.console(), explanation);
    try (Closeable _ = TerminalModes.set("raw", "-echo", "opost")) {
      Thread input = Thread.ofPlatform().daemon().start(terminal::forwardInput);
      boolean running = true;
      while (running && input.isAlive() && !stop.getAsBoolean()) {
        running = qemu.pollState().equals("running");
        terminal.showPlainText();
      }
    } finally {
      qemu.console().copyTo(null);
    }
    terminal.show("\n");
  }

  /** Until the first key, control sequences are dropped: firmware resets the terminal with them. */
  private void showPlainText() throws IOException {
    if (typed) {
      return;
    }
    boolean hasBooted = console.log().success() != null;
    String text = console.log().text();
    show(text.substring(Math.min(shownChars, text.length())));
    shownChars = text.length();
    if (hasBooted && !explainedAtPrompt) {
      explainedAtPrompt = true;
      show("\n\n" + explanation + "\n\n" + text.substring(text.lastIndexOf('\n') + 1));
    }
  }

  private void show(String text) throws IOException {
    stdout.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private void forwardInput() {
    try {
      InputStream in = new FileInputStream(FileDescriptor.in);
      for (int key = in.read(); key >= 0 && key != ESCAPE; key = in.read()) {
        typed = true;
        console.copyTo(stdout);
        console.keyboard().write(key);
      }
    } catch (IOException e) {
      // The VM or the terminal is gone.
    }
  }
}
