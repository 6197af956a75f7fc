package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive hold on a block device or a part of one ({@code O_EXCL}). Until it is closed, the
 * device cannot be mounted, used as swap space or made part of a volume.
 */
public final class DeviceHold implements Closeable {
  private static final Path DEVICES = Path.of("/sys/dev/block");

  private final int descriptor;

  private DeviceHold(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Returns null if the device is mounted (even read-only) or held by another process. */
  public static @Nullable DeviceHold of(Path device) throws IOException {
    int descriptor = Linux.open(device, Linux.O_EXCL | Linux.O_NONBLOCK);
    if (descriptor == -Linux.EBUSY) {
      return null;
    }
    if (descriptor < 0) {
      throw Linux.failure("opening " + device, descriptor);
    }
    return new DeviceHold(descriptor);
  }

  /** Whether the kernel has the device as read only; false where that is not known. */
  public static boolean isReadOnly(Path device) throws IOException {
    Path flag = DEVICES.resolve(DeviceNumber.of(device)).resolve("ro");
    return Files.isReadable(flag) && Files.readString(flag).strip().equals("1");
  }

  @Override
  public void close() {
    Linux.close(descriptor);
  }
}
