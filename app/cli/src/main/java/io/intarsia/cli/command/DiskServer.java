package io.intarsia.cli.command;

import io.intarsia.fuse.kernel.ServerProcess;
import java.io.IOException;

/** Prepares a process to serve disks that the kernel mounts. */
public final class DiskServer {
  /** The JVM's main class and arguments. In tests, the main class is not ours. */
  private static final String COMMAND = System.getProperty("sun.java.command", "");

  private static final String PROGRAM = "io.intarsia.cli.Main ";

  private DiskServer() {}

  /** Must be called before the process opens any files. */
  public static void prepare() throws IOException {
    if (COMMAND.startsWith(PROGRAM)) {
      ServerProcess.becomeServer();
    }
  }
}
