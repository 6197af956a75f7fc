package io.intarsia.cli.command;

import io.intarsia.fuse.kernel.ServerProcess;
import java.io.IOException;

/** A command whose process serves disks that the kernel mounts. */
final class DiskServer {
  /** What the JVM was started with; a test's JVM runs other programs. */
  private static final String COMMAND = System.getProperty("sun.java.command", "");

  private static final String PROGRAM = "io.intarsia.cli.Main ";

  private DiskServer() {}

  /** Makes the whole process fit for it, before it opens anything. */
  static void prepare() throws IOException {
    if (COMMAND.startsWith(PROGRAM)) {
      ServerProcess.becomeServer();
    }
  }
}
