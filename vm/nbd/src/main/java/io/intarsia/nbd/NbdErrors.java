package io.intarsia.nbd;

import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Maps disk failures to protocol errors. */
final class NbdErrors {
  /** The C library's messages for ENOSPC, EDQUOT and EFBIG, on which QEMU pauses the VM. */
  private static final String[] FULL = {
    "no space left on device", "disk quota exceeded", "file too large"
  };

  private NbdErrors() {}

  static int of(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (isFull(each.getMessage())) {
        return Protocol.ENOSPC;
      }
      if (each instanceof AccessDeniedException) {
        return Protocol.EPERM;
      }
      if (each instanceof ClosedChannelException) {
        return Protocol.ESHUTDOWN;
      }
    }
    return Protocol.EIO;
  }

  private static boolean isFull(@Nullable String message) {
    String text = message == null ? "" : message.toLowerCase(Locale.ROOT);
    return Arrays.stream(FULL).anyMatch(text::contains);
  }
}
