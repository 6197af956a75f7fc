package io.intarsia.command.terminal;

/** Formats counts with the singular or plural. */
public final class Counts {
  private Counts() {}

  /** Such as {@code 1 file is} and {@code 2 files are}. */
  public static String text(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
