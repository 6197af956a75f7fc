package io.intarsia.cluster.object;

import io.intarsia.bytes.work.Activity;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;

/**
 * An upload that may take any time, but is aborted when it stops advancing. The SDK can only limit
 * a request's total time, and socket timeouts do not cover writes.
 */
final class WatchedUpload {
  private final Path file;
  private final long length;
  private volatile long advancedNanos;

  WatchedUpload(Path file) throws IOException {
    this.file = file;
    this.length = Files.size(file);
  }

  /** Runs the request on a virtual thread, whose interruption closes a blocked socket. */
  <T> T run(Duration stall, Function<RequestBody, T> request) {
    ContentStreamProvider content = ContentStreamProvider.fromInputStreamSupplier(this::open);
    RequestBody body = RequestBody.fromContentProvider(content, length, "application/octet-stream");
    FutureTask<T> upload = new FutureTask<>(() -> request.apply(body));
    advancedNanos = System.nanoTime();
    Thread.ofVirtual().name("upload").start(upload);
    try {
      while (true) {
        try {
          return upload.get(leftNanos(stall), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (leftNanos(stall) <= 0) {
            throw ApiCallAttemptTimeoutException.create("the upload has stopped advancing", e);
          }
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw AbortedException.create("interrupted", e);
    } finally {
      upload.cancel(true);
    }
  }

  private long leftNanos(Duration stall) {
    return advancedNanos + stall.toNanos() - System.nanoTime();
  }

  private InputStream open() {
    try {
      return new FilterInputStream(Files.newInputStream(file)) {
        @Override
        public int read(byte[] target, int offset, int count) throws IOException {
          advancedNanos = System.nanoTime();
          Activity.advance();
          return in.read(target, offset, count);
        }
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
