package io.intarsia.cluster.object;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** Objects in an S3 bucket. Unique names make eventual consistency safe. Thread-safe. */
public final class Bucket implements AutoCloseable {
  /** Objects of up to two parts, which includes all packs, take a single request. */
  private static final long PART_BYTES = 64L << 20;

  private static final int PARALLEL_REQUESTS = 16;

  /** A bucket that is slower than this could not complete a hand-over either. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(15);

  /** First byte of a part, and length of the whole object. */
  private static final Pattern CONTENT_RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d+|\\*)");

  private final S3Service service;
  private final String name;
  private final String prefix;

  /** Where the objects are. See {@code ClusterSettings}. */
  public record Address(
      @Nullable URI endpoint, boolean pathStyle, String region, String name, String prefix) {}

  /** An access key; only temporary ones have a session token. */
  public record Key(String id, String secret, @Nullable String sessionToken) {}

  /** Connects lazily, never with AWS's default credentials. */
  public Bucket(Address address, Credentials<Key> keys, Outages.Policy policy) {
    this.service = new S3Service(address, keys, policy);
    this.name = address.name;
    this.prefix = address.prefix;
  }

  /** Creates the bucket if it does not exist. */
  public void prepare() throws IOException {
    service.call(
        "creating the bucket",
        0,
        (s3, _) -> {
          try {
            s3.headBucket(request -> request.bucket(name));
          } catch (NoSuchBucketException e) {
            create(s3);
          }
          return true;
        });
  }

  /** Whether the service reports that it retains deleted objects. */
  public boolean hasVersioning() {
    try {
      return service
              .once(
                  "querying versioning",
                  (s3, _) -> s3.getBucketVersioning(request -> request.bucket(name)))
              .status()
          == BucketVersioningStatus.ENABLED;
    } catch (IOException e) {
      DebugLog.ignored("cannot query the bucket's versioning", e);
      return false; // not every service or key supports this query
    }
  }

  private void create(S3Client s3) {
    try {
      s3.createBucket(request -> request.bucket(name));
    } catch (BucketAlreadyOwnedByYouException e) {
      return; // by a request whose answer was lost
    }
  }

  /** Stores a file. */
  public void put(String object, Path file) throws IOException {
    put(object, file, PART_BYTES);
  }

  void put(String object, Path file, long partBytes) throws IOException {
    long size = Files.size(file);
    if (size > 2 * partBytes) {
      new MultipartUpload(service, name, prefix + object).run(file, partBytes);
    } else {
      put(object, Payload.of(file, 0, size));
    }
  }

  /** Stores a small object. */
  public void put(String object, byte[] bytes) throws IOException {
    put(object, Payload.of(bytes));
  }

  /** Stores a stream that can be read repeatedly, with a single request. */
  public void put(String object, IoSupplier<InputStream> source, long length) throws IOException {
    put(object, Payload.of(source, length));
  }

  private void put(String object, Payload payload) throws IOException {
    service.call("writing " + object, payload.length(), upload(object, payload));
  }

  private S3Service.Call<PutObjectResponse> upload(String object, Payload payload) {
    PutObjectRequest request =
        PutObjectRequest.builder()
            .bucket(name)
            .key(prefix + object)
            .contentMD5(payload.md5())
            .build();
    return (s3, watch) -> s3.putObject(request, payload.body(watch));
  }

  /** Writes and deletes a small object. Fails within seconds if the bucket does not take it. */
  public void probeWrite() throws IOException {
    String object = "probes/" + UUID.randomUUID();
    service.once("writing " + object, PROBE_TIMEOUT, upload(object, Payload.of(new byte[1])));
    Thread.ofVirtual().name("probe").start(() -> deleteProbe(object));
  }

  private void deleteProbe(String object) {
    try {
      service.once(
          "deleting " + object,
          PROBE_TIMEOUT,
          (s3, _) -> s3.deleteObject(request -> request.bucket(name).key(prefix + object)));
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot delete a probe", e);
    }
  }

  /**
   * Throws {@link NoSuchFileException} if it is missing, {@link EOFException} if too short. In a
   * process that serves VMs, this may wait for hours.
   */
  public byte[] read(String object, long position, int length) throws IOException {
    byte[] bytes = service.read("reading " + object, length, get(object, position, length));
    if (bytes.length < length) {
      throw new EOFException(object + " ends unexpectedly at byte " + (position + bytes.length));
    }
    return bytes;
  }

  /** Whether an object's first byte exists. Fails within seconds if the bucket is unavailable. */
  public boolean probe(String object) throws IOException {
    try {
      return service.once("reading " + object, get(object, 0, 1)).length == 1;
    } catch (NoSuchFileException | EOFException e) {
      return false;
    }
  }

  private S3Service.Call<byte[]> get(String object, long position, int length) {
    String range = "bytes=" + position + "-" + (position + length - 1);
    return (s3, watch) ->
        s3.getObject(
            request -> request.bucket(name).key(prefix + object).range(range),
            (response, in) -> receive(response, watch.watch(in), position, length));
  }

  /** Short only at the object's end; a truncated or wrong range is a {@link RetryableException}. */
  private static byte[] receive(
      GetObjectResponse response, InputStream in, long position, int length) {
    Matcher part = CONTENT_RANGE.matcher(Objects.requireNonNullElse(response.contentRange(), ""));
    boolean isWhole = response.sdkHttpResponse().statusCode() == HttpURLConnection.HTTP_OK;
    if (part.matches() ? Long.parseLong(part.group(1)) != position : isWhole && position > 0) {
      throw RetryableException.create("the S3 service returned the wrong byte range");
    }
    try {
      byte[] into = new byte[length];
      int read = in.readNBytes(into, 0, length);
      if (read < length
          && !(part.matches() && part.group(2).equals(Long.toString(position + read)))) {
        throw RetryableException.create("the S3 response is truncated");
      }
      return read == length ? into : Arrays.copyOf(into, read);
    } catch (IOException e) {
      throw RetryableException.create("the S3 response was interrupted: " + e.getMessage(), e);
    }
  }

  /** An object in a listing. */
  public record Listed(String object, long size) {}

  /** Lists the objects in a folder whose names sort after {@code after}, a page at a time. */
  public void list(String folder, String after, IoConsumer<List<Listed>> pages) throws IOException {
    ListObjectsV2Request.Builder request =
        ListObjectsV2Request.builder()
            .bucket(name)
            .prefix(prefix + folder)
            .startAfter(prefix + after);
    ListObjectsV2Response page;
    do {
      page = service.call("listing " + folder, 0, (s3, _) -> s3.listObjectsV2(request.build()));
      pages.accept(
          page.contents().stream()
              .map(each -> new Listed(each.key().substring(prefix.length()), each.size()))
              .toList());
      request.continuationToken(page.nextContinuationToken());
    } while (Boolean.TRUE.equals(page.isTruncated()));
  }

  /** Deletes an object; does nothing if there is none. */
  public void delete(String object) throws IOException {
    try {
      service.call(
          "deleting " + object,
          0,
          (s3, _) -> s3.deleteObject(request -> request.bucket(name).key(prefix + object)));
    } catch (NoSuchFileException e) {
      return; // some services return 404, for example when a retry follows a lost response
    }
  }

  /**
   * Deletes objects in parallel, since not every service has DeleteObjects. Stops at the first
   * failure.
   */
  public void delete(List<String> objects) throws IOException {
    inParallel(objects, this::delete);
  }

  /** Makes a request for each object, several at a time. Stops at the first failure. */
  public static void inParallel(Collection<String> objects, IoConsumer<String> request)
      throws IOException {
    Queue<String> left = new ConcurrentLinkedQueue<>(objects);
    List<Future<Boolean>> workers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      while (workers.size() < Math.min(objects.size(), PARALLEL_REQUESTS)) {
        workers.add(threads.submit(() -> drain(left, request)));
      }
    }
    for (Future<Boolean> worker : workers) {
      if (worker.state() == Future.State.FAILED) {
        Futures.rethrow(worker.exceptionNow());
      }
    }
  }

  private static boolean drain(Queue<String> objects, IoConsumer<String> request)
      throws IOException {
    try {
      for (String object = objects.poll(); object != null; object = objects.poll()) {
        request.accept(object);
      }
      return true;
    } finally {
      objects.clear();
    }
  }

  @Override
  public void close() {
    service.close();
  }
}
