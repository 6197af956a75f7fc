package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The device numbers of block devices. */
final class DeviceNumber {
  private DeviceNumber() {}

  /** {@code major:minor}, as the kernel writes it. */
  static String of(Path device) throws IOException {
    return text((Long) Files.getAttribute(device, "unix:rdev"));
  }

  /** {@code major:minor} of a number as file attributes have it. */
  static String text(long number) {
    // the C library's packed form
    long major = (number >>> 8 & 0xFFF) | (number >>> 32 & ~0xFFFL);
    long minor = (number & 0xFF) | (number >>> 12 & ~0xFFL);
    return major + ":" + (int) minor;
  }
}
