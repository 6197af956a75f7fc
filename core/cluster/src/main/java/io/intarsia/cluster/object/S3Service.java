package io.intarsia.cluster.object;

import io.intarsia.bytes.security.TrustedCertificates;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import io.intarsia.cluster.outage.UnavailableException;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The client of an S3 service, which repeats failed requests. Thread-safe. */
final class S3Service implements AutoCloseable {
  private static final int SLOWEST_BYTES_PER_MILLI = 256;
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(5);

  private final Bucket.Address address;
  private final Credentials<Bucket.Key> keys;
  private final Outages outages;

  /** The client takes a second to load, so commands that need no blobs never create it. */
  private @Nullable S3Client connected;

  @FunctionalInterface
  interface Call<T> {
    /** Sends one request, whose data must pass through the watch. */
    T send(S3Client client, WatchedRequest watch);
  }

  S3Service(Bucket.Address address, Credentials<Bucket.Key> keys, Outages.Policy policy) {
    this.address = address;
    this.keys = keys;
    this.outages = new Outages("the bucket", MAX_PAUSE, policy);
  }

  /** Sends a request that a guest may depend on. {@code what} is a verb and its object. */
  <T> T read(String what, long bytes, Call<T> call) throws IOException {
    return outages.read(transferTime(bytes), attempt(what, outages.timeout(), call));
  }

  /** Sends any other request. */
  <T> T call(String what, long bytes, Call<T> call) throws IOException {
    return outages.run(transferTime(bytes), attempt(what, outages.timeout(), call));
  }

  /** Sends a request without waiting for an outage to end. */
  <T> T once(String what, Call<T> call) throws IOException {
    return once(what, SHORT_TIMEOUT, call);
  }

  /** The same, for a service that may stall for that long. */
  <T> T once(String what, Duration stall, Call<T> call) throws IOException {
    return attempt(what, stall, call).run(() -> false);
  }

  private static Duration transferTime(long bytes) {
    return Duration.ofMillis(bytes / SLOWEST_BYTES_PER_MILLI);
  }

  private <T> Outages.Attempt<T> attempt(String what, Duration stall, Call<T> call)
      throws IOException {
    S3Client client = client(); // loading it is not an outage
    return isAbandoned -> {
      for (boolean isFirst = true; ; isFirst = false) {
        Bucket.Key key = keys.current();
        try {
          return WatchedRequest.run(stall, isAbandoned, watch -> call.send(client, watch));
        } catch (IllegalArgumentException e) {
          throw new ClusterException("invalid bucket name or endpoint: " + e.getMessage(), e);
        } catch (SdkException | UncheckedIOException e) {
          IOException failure = S3Errors.translate(address.name(), what, e);
          // A refused upload may look like a broken connection. The SDK corrects clock skew itself.
          boolean isCorrected =
              failure instanceof UnavailableException
                  && (keys.replace(key) || S3Errors.isClockSkew(e));
          if (!isFirst || !isCorrected) {
            throw failure;
          }
        }
      }
    };
  }

  private synchronized S3Client client() throws ClusterException {
    try {
      if (connected == null) {
        connected = connect();
      }
      return connected;
    } catch (UncheckedIOException e) {
      throw new ClusterException(String.valueOf(e.getMessage()), e);
    }
  }

  private S3Client connect() {
    URI endpoint = address.endpoint();
    ProfileFile none = ProfileFile.aggregator().build();
    boolean isPlain = endpoint != null && "http".equals(endpoint.getScheme());
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.of(address.region()))
        .forcePathStyle(address.pathStyle())
        .credentialsProvider(this::credentials)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .overrideConfiguration(settings ->
            settings.defaultProfileFile(none).retryStrategy(retries -> retries.maxAttempts(1)))
        .httpClient(
            UrlConnectionHttpClient.builder()
                .connectionTimeout(SHORT_TIMEOUT)
                .tlsTrustManagersProvider(isPlain ? null : S3Service::trustManagers)
                .socketTimeout(outages.timeout().dividedBy(2))
                .build())
        .build();
  }

  private static TrustManager[] trustManagers() {
    try {
      return TrustedCertificates.withJavaDefaults();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private AwsCredentials credentials() {
    Bucket.Key key = keys.current();
    String token = key.sessionToken();
    return token == null
        ? AwsBasicCredentials.create(key.id(), key.secret())
        : AwsSessionCredentials.create(key.id(), key.secret(), token);
  }

  @Override
  public synchronized void close() {
    outages.close();
    if (connected != null) {
      connected.close();
    }
  }
}
