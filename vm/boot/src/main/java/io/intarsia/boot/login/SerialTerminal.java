package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Console;
import io.intarsia.boot.qemu.Qemu;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Connects this process's terminal to a guest's serial console. */
final class SerialTerminal {
  /** Ctrl-], as in virsh and telnet. */
  private static final int ESCAPE = 0x1d;

  private static final int BACKLOG_CHARS = 4000;

  private SerialTerminal() {}

  /** Returns when the guest has stopped, the user presses Ctrl-], or the input ends. */
  static void attach(Qemu qemu) throws IOException {
    Console console = qemu.console();
    OutputStream screen = new FileOutputStream(FileDescriptor.out);
    String backlog = console.log().text();
    screen.write(
        backlog
            .substring(Math.max(0, backlog.length() - BACKLOG_CHARS))
            .getBytes(StandardCharsets.UTF_8));
    console.copyTo(screen);
    String settings = stty("-g");
    try {
      stty("raw", "-echo");
      Thread typing = Thread.ofPlatform().daemon().start(() -> type(console.keyboard()));
      boolean running = true;
      while (running && typing.isAlive()) {
        running = qemu.pollState().equals("running");
      }
    } finally {
      console.copyTo(null);
      if (!settings.isEmpty()) {
        stty(settings);
      }
    }
    screen.write('\n');
  }

  private static void type(OutputStream keyboard) {
    try {
      InputStream in = new FileInputStream(FileDescriptor.in);
      for (int key = in.read(); key >= 0 && key != ESCAPE; key = in.read()) {
        keyboard.write(key);
      }
    } catch (IOException e) {
      // The VM or the terminal is gone.
    }
  }

  /** Returns the output, which is empty if standard input is not a terminal. */
  private static String stty(String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of("stty"));
    words.addAll(List.of(arguments));
    Process stty =
        new ProcessBuilder(words)
            .redirectInput(Redirect.INHERIT)
            .redirectError(Redirect.DISCARD)
            .start();
    String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    stty.onExit().join();
    return output.strip();
  }
}
