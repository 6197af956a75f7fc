package io.intarsia.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The VM that runs on a live image, or that last did.
 *
 * @param state a {@link VmMarker.State} in lower case, or {@link #STOPPED}
 * @param memoryBytes 0 if it is not known
 * @param ports each as {@code HOST_PORT:GUEST_PORT}
 * @param mounts each as {@code HOST:GUEST:ro} or {@code HOST:GUEST:rw}
 */
public record LiveVm(String state, long memoryBytes, List<String> ports, List<String> mounts) {
  public static final String STOPPED = "stopped";

  /** Returns null if no VM runs on the live image and it has no saved options. */
  static @Nullable LiveVm of(Path live, boolean running, LiveSeal seal) {
    String state = running ? VmMarker.state(live).text() : STOPPED;
    try {
      VmOptionsFile saved = VmOptionsFile.read(live, seal);
      if (saved != null) {
        return new LiveVm(
            state, Long.parseLong(saved.value("memory")), saved.all("port"), saved.all("mount"));
      }
    } catch (IOException | NumberFormatException e) {
      // The listing still works, and 'start' reports the problem.
    }
    return running ? new LiveVm(state, 0, List.of(), List.of()) : null;
  }
}
