package io.intarsia.cli.terminal;

import io.intarsia.library.reference.NameBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Recovers the original bytes of arguments, because the JVM replaces invalid UTF-8. */
public final class RawArguments {
  private static final char REPLACEMENT = '\uFFFD';

  private RawArguments() {}

  /** Returns the arguments, with invalid UTF-8 escaped as by {@link NameBytes#decode}. */
  public static String[] recover(String[] args) {
    for (String arg : args) {
      if (arg.indexOf(REPLACEMENT) >= 0) {
        return ofProcess(args);
      }
    }
    return args;
  }

  private static String[] ofProcess(String[] args) {
    byte[] commandLine;
    try {
      commandLine = Files.readAllBytes(Path.of("/proc/self/cmdline"));
    } catch (IOException e) {
      return args;
    }
    return last(commandLine, args);
  }

  /** Returns the trailing arguments of a NUL-separated command line. */
  static String[] last(byte[] commandLine, String[] args) {
    List<String> words = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < commandLine.length; i++) {
      if (commandLine[i] == 0) {
        byte[] word = new byte[i - start];
        System.arraycopy(commandLine, start, word, 0, word.length);
        words.add(NameBytes.decode(word));
        start = i + 1;
      }
    }
    if (words.size() < args.length) {
      return args;
    }
    return words.subList(words.size() - args.length, words.size()).toArray(new String[0]);
  }
}
