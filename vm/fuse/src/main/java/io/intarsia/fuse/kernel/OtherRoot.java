package io.intarsia.fuse.kernel;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;

/** Opens files as a process does whose root directory is another one. Needs root. */
public final class OtherRoot {
  private static final int CLONE_FS = 0x200;
  private static final int NOT_THROUGH_LINKS = 0400000;

  private OtherRoot() {}

  /** Briefly opens an absolute path for reading, as a process chrooted to {@code root} would. */
  public static void touch(Path root, Path file) throws IOException {
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try (Native system = new Native()) {
                boolean isAlone = system.call(Native.function("unshare"), CLONE_FS) == 0;
                if (isAlone
                    && system.call(Native.function("chroot"), system.text(root.toString())) == 0) {
                  long opened =
                      system.call(
                          Native.function("open"), system.text(file.toString()), NOT_THROUGH_LINKS);
                  if (opened >= 0) {
                    system.closeDescriptor((int) opened);
                  }
                }
              }
            });
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
