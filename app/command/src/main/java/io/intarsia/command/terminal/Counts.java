package io.intarsia.command.terminal;

/** Numbers of things, for people. */
public final class Counts {
  private Counts() {}

  /** Such as {@code 1 file is} and {@code 2 files are}. */
  public static String text(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
