package io.intarsia.command;

/** The exit statuses of the program. */
public final class ExitStatus {
  public static final int DONE = 0;
  public static final int FAILED = 1;
  public static final int WRONG_USAGE = 2;
  public static final int DAMAGE_FOUND = 3;

  /** A scan found nothing to report with another status, and did not look at everything. */
  public static final int SCAN_INCOMPLETE = 5;

  private ExitStatus() {}
}
