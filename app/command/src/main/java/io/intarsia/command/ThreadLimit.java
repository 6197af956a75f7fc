package io.intarsia.command;

import java.io.IOException;
import java.util.Map;

/** The setting that limits worker threads, so that a hypervisor can reserve its CPUs for VMs. */
public final class ThreadLimit {
  private static final String VARIABLE = "INTARSIA_THREADS";

  private ThreadLimit() {}

  /**
   * The limit from the environment, the user's file or the host's, in that order; {@link
   * Integer#MAX_VALUE} if there is none.
   */
  public static int of(Map<String, String> environment) throws IOException {
    ConfigFile.Setting setting = ConfigFile.lookUp(environment, VARIABLE, "threads");
    return setting == null ? Integer.MAX_VALUE : parse(setting.value(), setting.where());
  }

  private static int parse(String value, String name) throws IOException {
    if (!value.matches("[0-9]{1,9}")) {
      throw new IOException(
          name + " must be a number of threads, or 0 for no limit, not '" + value + "'");
    }
    int threads = Integer.parseInt(value);
    return threads == 0 ? Integer.MAX_VALUE : threads;
  }
}
