package io.intarsia.command.terminal;

import io.intarsia.bytes.process.ProgramInput;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Scanner;

/**
 * The standard streams and environment of a command.
 *
 * @param out standard output; unbuffered
 * @param err standard error, in UTF-8
 */
public record Streams(
    InputStream in,
    OutputStream out,
    PrintStream err,
    boolean outIsTerminal,
    boolean errIsTerminal,
    Map<String, String> environment) {

  public static Streams ofProcess() {
    return new Streams(
        new FileInputStream(FileDescriptor.in),
        new StandardOutput(new FileOutputStream(FileDescriptor.out)),
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
        ProgramInput.isTerminal(1),
        ProgramInput.isTerminal(2),
        System.getenv());
  }

  /** Streams without input or a terminal, which discard all messages. */
  public static Streams silent(OutputStream out, Map<String, String> environment) {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    return new Streams(InputStream.nullInputStream(), out, nowhere, false, false, environment);
  }

  /** Whether a person can be asked a question. */
  public boolean canAsk() {
    return errIsTerminal && inIsTerminal();
  }

  /** Asks a question whose default answer is no. Without a terminal, that is the answer. */
  public boolean confirms(String question) {
    if (!canAsk()) {
      return false;
    }
    err.print(MessageLine.printable(question) + " [y/N] ");
    err.flush();
    Scanner lines = new Scanner(in, StandardCharsets.UTF_8);
    return lines.hasNextLine() && lines.nextLine().strip().matches("(?i)y|yes");
  }

  /** Whether the input is that of the process, and a terminal. */
  boolean inIsTerminal() {
    return in instanceof FileInputStream && ProgramInput.isTerminal(0);
  }
}
