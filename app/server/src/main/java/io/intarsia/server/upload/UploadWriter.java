package io.intarsia.server.upload;

import io.intarsia.bytes.file.FullWrites;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.IntSupplier;

/**
 * Encrypts the body of one request and appends it to an upload.
 *
 * @param lease held by the request that sends the data
 */
record UploadWriter(Path path, UploadRecords records, StoredUpload upload, UploadLease lease) {
  private static final int BUFFER_BYTES = 256 << 10;

  /** The number of bytes between checks of the free space. */
  private static final long SPACE_CHECK_BYTES = 64L << 20;

  /** Returns once all data is durable. */
  void copy(long offset, InputStream body) throws IOException {
    IntSupplier dataKey = records.files().dataKey();
    StoredUpload keyed = upload;
    byte[] buffer = new byte[BUFFER_BYTES];
    long uncheckedBytes = 0;
    long at = offset;
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
      for (int n = body.read(buffer); n >= 0; n = body.read(buffer)) {
        if (n > upload.length() - at) {
          throw new MalformedMessageException(
              "received more data than the declared upload length of "
                  + upload.length()
                  + " bytes");
        }
        uncheckedBytes += n;
        if (uncheckedBytes >= SPACE_CHECK_BYTES) {
          SpaceReserve.require(path, 0);
          uncheckedBytes = 0;
        }
        int newest = dataKey.getAsInt();
        if (keyed.needsKey(at, newest)) {
          StoredUpload changed = keyed.withNewKey(at, newest);
          lease.run(() -> records.put(changed));
          keyed = changed;
        }
        keyed.applyKeys(at, buffer, 0, n);
        int length = n;
        long position = at;
        lease.run(() -> FullWrites.write(file, ByteBuffer.wrap(buffer, 0, length), position));
        at += n;
      }
      file.force(false);
    }
  }
}
