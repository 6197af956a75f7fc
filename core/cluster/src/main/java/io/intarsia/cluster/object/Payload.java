package io.intarsia.cluster.object;

import io.intarsia.bytes.IoSupplier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.utils.Md5Utils;
import software.amazon.awssdk.utils.io.LengthAwareInputStream;

/**
 * The body of an upload, which each attempt reads again.
 *
 * @param md5 for Content-MD5, the only checksum that all S3 services accept
 */
record Payload(IoSupplier<InputStream> source, long length, String md5) {
  static Payload of(byte[] bytes) {
    return new Payload(
        () -> new ByteArrayInputStream(bytes), bytes.length, Md5Utils.md5AsBase64(bytes));
  }

  static Payload of(Path file, long position, long length) throws IOException {
    return of(
        () ->
            new LengthAwareInputStream(
                Channels.newInputStream(Files.newByteChannel(file).position(position)), length),
        length);
  }

  static Payload of(IoSupplier<InputStream> source, long length) throws IOException {
    try (InputStream in = source.get()) {
      return new Payload(source, length, Md5Utils.md5AsBase64(in));
    }
  }

  RequestBody body(WatchedRequest watch) {
    return RequestBody.fromContentProvider(
        ContentStreamProvider.fromInputStreamSupplier(() -> watch.watch(open())),
        length,
        "application/octet-stream");
  }

  private InputStream open() {
    try {
      return source.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
