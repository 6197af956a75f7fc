package io.intarsia.fuse.kernel;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;

/** The host does not let this process mount. The message says what that takes. */
public final class MountDeniedException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public MountDeniedException(boolean isRoot, IOException cause) {
    super(
        "this command needs to mount a file system, but cannot (%s); %s"
            .formatted(
                String.valueOf(cause.getMessage()).replaceAll("\\s+", " "),
                isRoot
                    ? "run it as root on the host, or in a container with CAP_SYS_ADMIN, /dev/fuse and, to change images, loop devices"
                    : "run it as root, or as a user with access to /dev/fuse and fusermount3"),
        cause);
  }
}
