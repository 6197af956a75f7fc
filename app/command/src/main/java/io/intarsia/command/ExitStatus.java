package io.intarsia.command;

/** The exit statuses of the program. */
public final class ExitStatus {
  public static final int DONE = 0;
  public static final int FAILED = 1;
  public static final int WRONG_USAGE = 2;
  public static final int DAMAGE_FOUND = 3;

  /** The scan was incomplete, and {@code --exit-code} did not apply. */
  public static final int SCAN_INCOMPLETE = 5;

  private ExitStatus() {}
}
