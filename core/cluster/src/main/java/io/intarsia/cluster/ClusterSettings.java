package io.intarsia.cluster;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.database.Database;
import io.intarsia.cluster.database.DriverOptions;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseResult;

/**
 * The cluster file, documented in docs/reference/cluster.md.
 *
 * @param endpoint of the S3 service; null for AWS
 * @param pathStyle whether to use path-style instead of virtual-hosted bucket addressing
 * @param sessionToken for temporary credentials; otherwise null
 * @param database a JDBC URL
 * @param directory the host-local directory for caches and overlays
 * @param timeout how long an operation waits during an outage of the database or S3
 * @param servesVms whether reads wait much longer while this process serves disks
 * @param source reads the file again; null if there is none
 */
public record ClusterSettings(
    @Nullable URI endpoint,
    boolean pathStyle,
    String region,
    String bucket,
    String prefix,
    String accessKey,
    String secretKey,
    @Nullable String sessionToken,
    String database,
    String user,
    String password,
    Path directory,
    long cacheBytes,
    Duration timeout,
    boolean servesVms,
    @Nullable IoSupplier<ClusterSettings> source) {

  /** The variables that another process needs in order to use the cluster as this one does. */
  public static final List<String> VARIABLES =
      Stream.concat(
              Stream.of(
                  "AWS_ACCESS_KEY_ID",
                  "AWS_SECRET_ACCESS_KEY",
                  "AWS_SESSION_TOKEN",
                  "PGUSER",
                  "PGPASSWORD",
                  "SSL_CERT_FILE",
                  "INTARSIA_LOCAL_DIRECTORY"),
              DriverOptions.VARIABLES.stream())
          .toList();

  private static final long DEFAULT_CACHE_BYTES = 10L << 30;
  private static final long DEFAULT_TIMEOUT_SECONDS = 60;

  /** Settings that come from no file. */
  public ClusterSettings(
      @Nullable URI endpoint,
      boolean pathStyle,
      String region,
      String bucket,
      String prefix,
      String accessKey,
      String secretKey,
      @Nullable String sessionToken,
      String database,
      String user,
      String password,
      Path directory,
      long cacheBytes,
      Duration timeout) {
    this(
        endpoint,
        pathStyle,
        region,
        bucket,
        prefix,
        accessKey,
        secretKey,
        sessionToken,
        database,
        user,
        password,
        directory,
        cacheBytes,
        timeout,
        false,
        null);
  }

  /** Reads a cluster file, taking missing secrets from the environment. Warns of unknown keys. */
  public static ClusterSettings read(
      Path file, Map<String, String> environment, Consumer<String> warnings) throws IOException {
    TomlParseResult toml = Toml.parse(WrittenText.read(file));
    if (toml.hasErrors()) {
      throw new ClusterException(file + ": " + reason(toml.errors().getFirst()));
    }
    Entries entries = new Entries(file, toml, environment, new HashSet<>());
    ClusterSettings settings = of(entries, warnings);
    for (String unknown : entries.unknown()) {
      warnings.accept(
          file + ": unknown setting " + unknown + "; docs/reference/cluster.md lists all settings");
    }
    return settings;
  }

  /** Omits the offending text, which may be a password. */
  private static String reason(TomlParseError error) {
    String expected = String.valueOf(error.getMessage()).replaceFirst("(?s)^.*, expected ", "");
    return "line "
        + error.position().line()
        + " is not valid TOML"
        + (expected.equals(error.getMessage()) ? "" : "; expected " + expected)
        + " (column "
        + error.position().column()
        + ")";
  }

  private static ClusterSettings of(Entries entries, Consumer<String> warnings) throws IOException {
    String endpoint = entries.text("s3.endpoint");
    DatabaseAddress database = database(entries, warnings);
    return new ClusterSettings(
        endpoint == null ? null : entries.uri("s3.endpoint", endpoint),
        entries.isSet("s3.path-style", endpoint != null),
        entries.required("s3.region", "us-east-1", null),
        entries.required("s3.bucket", null, null),
        entries.required("s3.prefix", "", null),
        entries.required("s3.access-key", null, "AWS_ACCESS_KEY_ID"),
        entries.required("s3.secret-key", null, "AWS_SECRET_ACCESS_KEY"),
        sessionToken(entries),
        database.jdbc(),
        entries.required("database.user", database.user(), "PGUSER"),
        entries.required("database.password", database.password(), "PGPASSWORD"),
        directory(entries),
        entries.bytes("local.cache-size", DEFAULT_CACHE_BYTES),
        Duration.ofSeconds(entries.number("local.timeout", DEFAULT_TIMEOUT_SECONDS)),
        false,
        () -> read(entries.file, entries.environment, _ -> {}));
  }

  private static DatabaseAddress database(Entries entries, Consumer<String> warnings)
      throws IOException {
    String url = entries.required("database.url", null, null);
    try {
      return DatabaseAddress.parse(
          url, entries.environment, warning -> warnings.accept(entries.file + ": " + warning));
    } catch (ClusterException e) {
      throw new ClusterException(entries.file + ": " + e.getMessage(), e);
    }
  }

  /** The environment's token belongs to the environment's key. */
  private static @Nullable String sessionToken(Entries entries) throws IOException {
    String token = entries.text("s3.session-token");
    if (token == null && entries.text("s3.access-key") == null) {
      token = entries.environment.get("AWS_SESSION_TOKEN");
    }
    return token == null || token.isEmpty() ? null : token;
  }

  /** Connects on first use. */
  public Bucket openBucket(DiskServers servers, Consumer<String> warnings) {
    return new Bucket(
        new Bucket.Address(endpoint, pathStyle, region, bucket, prefix),
        credentials(
            "the bucket",
            now -> new Bucket.Key(now.accessKey, now.secretKey, now.sessionToken),
            now ->
                Objects.equals(now.endpoint, endpoint)
                    && !now.accessKey.isBlank()
                    && !now.secretKey.isBlank(),
            warnings),
        new Outages.Policy(timeout, servesVms, servers, warnings));
  }

  /** Connects on first use. */
  public Database openDatabase(DiskServers servers, Consumer<String> warnings) {
    return Database.of(
        database,
        credentials(
            "the database",
            now -> new Database.Login(now.user, now.password),
            now -> now.database.equals(database),
            warnings),
        new Outages.Policy(timeout, servesVms, servers, warnings));
  }

  /** The file may have come to name another server, whose credentials this one must not get. */
  private <T> Credentials<T> credentials(
      String service,
      Function<ClusterSettings, T> part,
      Predicate<ClusterSettings> applies,
      Consumer<String> warnings) {
    return new Credentials<>(
        part.apply(this),
        () -> {
          ClusterSettings now = source == null ? this : source.get();
          if (!applies.test(now)) {
            throw new ClusterException("the cluster file no longer has credentials for " + service);
          }
          return part.apply(now);
        },
        () ->
            warnings.accept("using the new credentials for " + service + " from the cluster file"));
  }

  public ClusterSettings forVms() {
    return with(cacheBytes, true);
  }

  public ClusterSettings withCacheBytes(long bytes) {
    return with(bytes, servesVms);
  }

  private ClusterSettings with(long bytes, boolean forVms) {
    return new ClusterSettings(
        endpoint,
        pathStyle,
        region,
        bucket,
        prefix,
        accessKey,
        secretKey,
        sessionToken,
        database,
        user,
        password,
        directory,
        bytes,
        timeout,
        forVms,
        source);
  }

  private static Path directory(Entries entries) throws IOException {
    Path clusterFile = entries.file.toRealPath();
    String configured =
        entries.required("local.directory", defaultDirectory(clusterFile).toString(), null);
    String override = entries.environment.getOrDefault("INTARSIA_LOCAL_DIRECTORY", "");
    return clusterFile.resolveSibling(override.isEmpty() ? configured : override);
  }

  /**
   * Depends only on the file's path, so that every account finds it again. Tools that manage
   * configuration replace and copy its directories, so those get no new data.
   */
  static Path defaultDirectory(Path clusterFile) {
    String beside = clusterFile.toString().replaceFirst("(\\.toml)?$", ".local");
    return Path.of(
        Files.exists(Path.of(beside), LinkOption.NOFOLLOW_LINKS)
            ? beside
            : beside
                .replaceFirst("^/etc/", "/var/lib/intarsia-local/")
                .replaceFirst("/\\.config/", "/.local/state/"));
  }

  /** Whether a path can be a cluster file; local stores are directories. */
  public static boolean isCluster(Path path) {
    return Files.isRegularFile(path);
  }

  /** The settings; {@code known} collects the keys that were read. */
  private record Entries(
      Path file, TomlParseResult toml, Map<String, String> environment, Set<String> known) {
    private @Nullable Object value(String key) {
      known.add(key);
      return toml.get(key);
    }

    Set<String> unknown() {
      Set<String> unknown = new TreeSet<>(toml.dottedKeySet());
      unknown.removeAll(known);
      return unknown;
    }

    @Nullable String text(String key) throws IOException {
      Object value = value(key);
      if (value == null || value instanceof String) {
        return (String) value;
      }
      throw new ClusterException(file + ": " + key + " must be a quoted string");
    }

    /** The fallback {@code fallback} takes precedence over the environment. */
    String required(String key, @Nullable String fallback, @Nullable String variable)
        throws IOException {
      String configured = text(key);
      String value = configured == null ? fallback : configured;
      if (value == null && variable != null) {
        value = environment.get(variable);
      }
      if (value == null) {
        throw new ClusterException(
            file
                + " does not set "
                + key
                + (variable == null ? "" : ", and $" + variable + " is not set either"));
      }
      return value;
    }

    boolean isSet(String key, boolean fallback) throws IOException {
      Object value = value(key);
      if (value == null || value instanceof Boolean) {
        return value == null ? fallback : (Boolean) value;
      }
      throw new ClusterException(file + ": " + key + " must be true or false");
    }

    long number(String key, long fallback) throws IOException {
      Object value = value(key);
      if (value == null) {
        return fallback;
      }
      if (value instanceof Long number && number > 0) {
        return number;
      }
      throw new ClusterException(file + ": " + key + " must be a positive number");
    }

    /** A number of bytes, or text such as {@code 200GiB}. */
    long bytes(String key, long fallback) throws IOException {
      if (!(value(key) instanceof String text)) {
        return number(key, fallback);
      }
      try {
        return SizeText.parse(text);
      } catch (IllegalArgumentException e) {
        throw new ClusterException(file + ": " + key + ": " + e.getMessage());
      }
    }

    URI uri(String key, String text) throws IOException {
      URI uri;
      try {
        uri = new URI(text);
      } catch (URISyntaxException e) {
        throw new ClusterException(file + ": " + key + " is not a valid URL: " + e.getReason());
      }
      if (uri.getHost() == null || uri.getUserInfo() != null) {
        throw new ClusterException(file + ": " + key + " must be a URL such as https://host:port");
      }
      return uri;
    }
  }
}
