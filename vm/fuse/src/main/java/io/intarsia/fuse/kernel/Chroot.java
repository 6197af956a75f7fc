package io.intarsia.fuse.kernel;

import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.linux.LinuxAbi;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;

/** Opens files from a thread with a different root directory. Requires root. */
public final class Chroot {
  private static final int CLONE_FS = 0x200;

  private Chroot() {}

  /** Briefly opens an absolute path for reading, as a process chrooted to {@code root} would. */
  public static void touch(Path root, Path file) throws IOException {
    int flags = LinuxAbi.O_NOFOLLOW; // a chrooted thread cannot load classes from a directory
    Thread thread =
        Thread.ofPlatform()
            .start(() -> {
              try (Native system = new Native()) {
                boolean isUnshared = system.call(LibC.UNSHARE, CLONE_FS) == 0;
                if (isUnshared && system.call(LibC.CHROOT, system.text(root.toString())) == 0) {
                  long opened = system.call(LibC.OPEN, system.text(file.toString()), flags);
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
