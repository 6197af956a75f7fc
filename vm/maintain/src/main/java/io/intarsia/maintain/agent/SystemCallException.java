package io.intarsia.maintain.agent;

import io.intarsia.bytes.linux.Linux;
import io.intarsia.library.error.LibraryException;

/** A call of the agent has failed with an error number. The agent itself still works. */
public final class SystemCallException extends LibraryException {
  public static final int EPERM = 1;
  public static final int ENOENT = 2;
  public static final int E2BIG = 7;
  public static final int EBUSY = 16;
  public static final int EEXIST = 17;
  public static final int ENODEV = 19;
  public static final int ENOTDIR = 20;
  public static final int EINVAL = 22;
  public static final int ENOTTY = 25;
  public static final int ENOSPC = 28;
  public static final int EROFS = 30;
  public static final int ERANGE = 34;
  public static final int ENAMETOOLONG = 36;
  public static final int ENOTEMPTY = 39;
  public static final int ELOOP = 40;
  public static final int ENODATA = 61;
  public static final int EOPNOTSUPP = 95;

  /** The highest number that the kernel accepts in a FUSE reply. */
  static final int MAX_NUMBER = 511;

  private static final long serialVersionUID = 1L;

  private final String subject;
  private final int number;

  /** The {@code subject} is a path as {@link RawText}, or the name of the call. */
  SystemCallException(String subject, int number) {
    super(subject);
    this.subject = subject;
    this.number = number;
  }

  public int number() {
    return number;
  }

  public boolean is(int... numbers) {
    for (int each : numbers) {
      if (each == number) {
        return true;
      }
    }
    return false;
  }

  public String reason() {
    return Linux.strerror(number);
  }

  /** The same error, about another path. */
  public SystemCallException about(String path) {
    return new SystemCallException(path, number);
  }

  @Override
  public String getMessage() {
    return "in the image, " + RawText.decode(subject) + ": " + reason();
  }

  /** Most of these errors are expected, and a stack trace would cost more than the call. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
