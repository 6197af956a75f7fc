package io.intarsia.library.checkout;

import io.intarsia.bytes.file.DeviceHold;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.FullWrites;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A block device that is overwritten completely, including zeros. A device in use is rejected, and
 * the device is held exclusively while it is written.
 */
public final class BlockDeviceSink implements DiskSink {
  private final Path device;
  private final DeviceHold hold;
  private final FileChannel channel;

  BlockDeviceSink(Path device, long size) throws IOException {
    this.device = device;
    this.hold = hold(device, size);
    try {
      this.channel = FileChannel.open(device, StandardOpenOption.WRITE);
    } catch (IOException | RuntimeException e) {
      hold.close();
      throw e;
    }
  }

  /** Holds a device exclusively; fails if it is smaller than {@code size}, read-only or in use. */
  public static DeviceHold hold(Path device, long size) throws IOException {
    try (FileSource existing = FileSource.open(device)) {
      if (existing.size() < size) {
        throw new LibraryException(
            device
                + " has only "
                + existing.size()
                + " bytes, but the disk needs "
                + size
                + ": use a larger device");
      }
    }
    if (DeviceHold.isReadOnly(device)) {
      throw new LibraryException(
          "'"
              + device
              + "' is read-only; make it writable with 'blockdev --setrw' or specify another device");
    }
    OutputGuard.requireUnused(device);
    DeviceHold hold = DeviceHold.of(device);
    if (hold == null) {
      throw OutputGuard.inUse(device, "opened exclusively");
    }
    return hold;
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException {
    try {
      FullWrites.write(channel, ByteBuffer.wrap(bytes, offset, length), diskOffset);
    } catch (ClosedChannelException e) {
      throw e;
    } catch (IOException e) {
      // The kernel's message does not say which file is affected.
      FileSystemException named =
          new FileSystemException(device.toString(), null, String.valueOf(e.getMessage()));
      named.initCause(e);
      throw named;
    }
  }

  @Override
  public boolean wantsZeros() {
    return true;
  }

  @Override
  public void finish() throws IOException {
    channel.force(true);
  }

  @Override
  public void close() throws IOException {
    try (hold) {
      channel.close();
    }
  }
}
