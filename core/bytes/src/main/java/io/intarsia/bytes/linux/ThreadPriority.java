package io.intarsia.bytes.linux;

/** The kernel's priority of a thread, which {@link Thread#setPriority} does not change on Linux. */
public final class ThreadPriority {
  /** A tenth of the usual share. With less, the locks that the thread holds would delay others. */
  private static final int BACKGROUND_NICE = 10;

  private ThreadPriority() {}

  /** Lowers the priority of the calling platform thread, and of those that it starts, for good. */
  public static void lower() {
    Linux.setNice(BACKGROUND_NICE);
  }
}
