package io.intarsia.library.deploy;

import io.intarsia.library.cache.Contents;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;

/**
 * The library of a server, for a deployment on this machine.
 *
 * @param version the one that is deployed
 * @param retries repeats a call whose connection broke
 */
public record Server(Contents contents, VersionDetails version, Retries retries) {
  /** Work that does no harm if it is done twice. */
  @FunctionalInterface
  public interface Call {
    void run() throws IOException;
  }

  /** Runs a call until it has ended, or gives up. */
  @FunctionalInterface
  public interface Retries {
    void run(Call call) throws IOException;
  }
}
