package io.intarsia.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;

/** A database and a bucket for stores that several hosts share. */
public final class TestCluster implements AutoCloseable {
  private final TestDatabase database;
  private final TestBucket bucket;

  public TestCluster() throws IOException {
    bucket = new TestBucket();
    database = new TestDatabase();
  }

  /** Creates the database of a new store, and returns its URL for {@link #host}. */
  public String create() throws IOException {
    return database.create();
  }

  /** Writes a new host's cluster.toml, which serves as its store path. */
  public Path host(String store, Path directory) throws IOException {
    Files.createDirectory(directory);
    return Files.writeString(
        directory.resolve("cluster.toml"),
        """
        [s3]
        endpoint = "%s"
        bucket = "images"
        prefix = "%s/"
        access-key = "key"
        secret-key = "secret"
        [database]
        url = "%s"
        user = "intarsia"
        password = ""
        [local]
        directory = "%s"
        cache-size = "1GiB"
        """
            .formatted(
                bucket.address(),
                store.substring(store.lastIndexOf('/') + 1),
                store,
                directory.resolve("local")));
  }

  /** A shell command that stops the database as a power failure does, and restarts it. */
  public String databaseFailure() throws IOException {
    return database.failure();
  }

  /** From now on, commits wait for a standby. */
  public void startStandby() throws IOException {
    database.startStandby();
  }

  /** Kills the database's primary, and promotes the standby in its place. */
  public void failOver() throws IOException {
    database.failOver();
  }

  public Path dumpDatabase(String store) throws IOException {
    return database.dump(store);
  }

  public void restoreDatabase(String store, Path dump) throws IOException {
    database.restore(store, dump);
  }

  /** Replaces a store's database with an empty one. */
  public void loseDatabase(String store) throws IOException {
    database.lose(store);
  }

  /** The bucket's contents, by path, for tests that damage them. */
  public Map<String, byte[]> objects() {
    return bucket.objects;
  }

  /** Refuses the uploads of objects whose paths match. */
  public void refuseUploads(Predicate<String> paths) {
    bucket.gate = request -> !request.startsWith("PUT ") || !paths.test(request);
  }

  /** Shows each request to a gate, which may refuse it. */
  public void gateBucket(Predicate<String> gate) {
    bucket.gate = gate;
  }

  public void setBucketMissing(boolean isMissing) {
    bucket.missing = isMissing;
  }

  /** Bytes that the bucket has sent. */
  public long sentBytes() {
    return bucket.sentBytes();
  }

  @Override
  public void close() throws IOException {
    bucket.close();
    database.close();
  }
}
