package io.intarsia.cluster;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobStoreContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemon")
class ClusterBlobsTest extends BlobStoreContract {
  @TempDir static Path directory = Path.of("");
  private static final AtomicInteger SCHEMAS = new AtomicInteger();
  private static TestDatabase database;
  private static TestBucket bucket;

  @BeforeAll
  static void start() throws IOException {
    database = new TestDatabase();
    bucket = new TestBucket();
  }

  @AfterAll
  static void stop() throws IOException {
    bucket.close();
    database.close();
  }

  @Override
  public BlobStore blobs() throws IOException {
    int number = SCHEMAS.incrementAndGet();
    ClusterLocation location =
        new ClusterLocation(
            new ClusterSettings(
                bucket.address(),
                true,
                "us-east-1",
                "images",
                number + "/",
                "key",
                "secret",
                null,
                database.create(),
                "intarsia",
                "",
                directory.resolve("host" + number),
                1 << 30,
                Duration.ofSeconds(10)));
    location.prepare();
    return location.blobs();
  }
}
