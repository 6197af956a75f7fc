package io.intarsia.bytes.process;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Chooses the standard input of a child process, which is otherwise a pipe from this process. Our
 * own input may be a disk image or a script's list, of which a child such as ssh would consume a
 * part.
 */
public final class ProgramInput {
  private static final File NOTHING = new File("/dev/null");

  private ProgramInput() {}

  public static ProcessBuilder none(ProcessBuilder builder) {
    return builder.redirectInput(NOTHING);
  }

  /** For a program that may prompt: it gets our input only if that is a terminal. */
  public static ProcessBuilder ifTerminal(ProcessBuilder builder) {
    return isTerminal(0) ? inherited(builder) : none(builder);
  }

  /** Only for the program that our input is meant for, such as the command of an edit. */
  public static ProcessBuilder inherited(ProcessBuilder builder) {
    return builder.redirectInput(Redirect.INHERIT);
  }

  /** Whether a descriptor of this process is a terminal. */
  public static boolean isTerminal(int descriptor) {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("/dev/pts/")
          || target.startsWith("/dev/tty")
          || target.startsWith("/dev/hvc")
          || target.equals("/dev/console");
    } catch (IOException e) {
      return false;
    }
  }
}
