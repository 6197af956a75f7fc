package io.intarsia.nbd;

import io.intarsia.bytes.linux.Errno;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;

/** Maps disk failures to protocol errors. */
final class NbdErrors {

  private NbdErrors() {}

  static int of(Throwable failure) {
    if (Errno.isFull(failure) || Errno.EFBIG.caused(failure)) {
      return Protocol.ENOSPC; // QEMU pauses the VM
    }
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof AccessDeniedException) {
        return Protocol.EPERM;
      }
      if (each instanceof ClosedChannelException) {
        return Protocol.ESHUTDOWN;
      }
    }
    return Protocol.EIO;
  }
}
