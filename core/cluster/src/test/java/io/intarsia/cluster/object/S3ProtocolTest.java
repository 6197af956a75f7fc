package io.intarsia.cluster.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestBucket;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that follow scripted answers of an S3 service. */
@Timeout(120)
class S3ProtocolTest {
  private final DiskServers servers = new DiskServers();
  private static final String CREATED =
      "200 <InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>";
  private static final String COMPLETED =
      "200 <CompleteMultipartUploadResult><ETag>t</ETag></CompleteMultipartUploadResult>";
  private static final String OK = "200 x";

  @TempDir Path directory;
  private final Queue<String> answers = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private volatile Headers headers = new Headers();
  private HttpServer server;
  private Bucket bucket;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    bucket =
        ClusterSettings.read(configure("access-key = 'old'"), Map.of(), warnings::add)
            .forVms()
            .openBucket(servers, warnings::add);
  }

  @AfterEach
  void stop() {
    bucket.close();
    server.stop(0);
  }

  private Path configure(String keys) throws IOException {
    return Files.writeString(
        directory.resolve("cluster.toml"),
        """
        database.url = 'postgresql://user:password@localhost/unused'
        [s3]
        endpoint = 'http://127.0.0.1:%d'
        bucket = 'images'
        secret-key = 'secret'
        %s
        """
            .formatted(server.getAddress().getPort(), keys));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = TestBucket.body(exchange);
      String method = exchange.getRequestMethod();
      headers = exchange.getRequestHeaders();
      requests.add(
          TestBucket.hasDigest(exchange, body)
              ? method + " " + new String(body, StandardCharsets.UTF_8)
              : method);
      String[] answer = answers.remove().split(" ", 2);
      exchange.getResponseHeaders().set("ETag", "t");
      exchange.getResponseHeaders().set("Content-Length", "" + answer[1].length());
      exchange.sendResponseHeaders(
          Integer.parseInt(answer[0]), method.equals("HEAD") ? -1 : answer[1].length());
      if (!method.equals("HEAD")) {
        exchange.getResponseBody().write(answer[1].getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static String error(int status, String code) {
    return status + " <Error><Code>" + code + "</Code></Error>";
  }

  private void upload(String... script) throws IOException {
    answers.addAll(List.of(script));
    bucket.put("object", Files.writeString(directory.resolve("file"), "abcdefgh"), 3);
  }

  @Test
  void repeatsOnlyTheFailedStepsOfAMultipartUpload() throws IOException {
    upload(
        CREATED,
        "200 ",
        error(400, "BadDigest"),
        "200 ",
        "200 ",
        error(200, "InternalError"),
        COMPLETED);
    assertThat(requests)
        .containsExactly("POST", "PUT abc", "PUT def", "PUT def", "PUT gh", "POST", "POST");
    assertThat(MultipartUpload.partBytes(5L << 40, 3) * 10_000).isGreaterThanOrEqualTo(5L << 40);
  }

  @Test
  void recognizesACompletionWhoseAnswerWasLost() throws IOException {
    upload(CREATED, "200 ", "200 ", "200 ", "504 ", error(404, "NoSuchUpload"), "200 abcdefgh");
    assertThat(requests).endsWith("POST", "POST", "HEAD");
  }

  @Test
  void abortsAFailedUpload() {
    assertThatThrownBy(() ->
            upload(CREATED, "200 ", "200 ", "200 ", error(404, "NoSuchUpload"), "404 ", "200 "))
        .isInstanceOf(ClusterException.class);
    assertThat(requests).endsWith("POST", "HEAD", "DELETE");
  }

  @ParameterizedTest
  @CsvSource({
    "403, AccessDenied",
    "400, ExpiredToken",
    "403, RequestTimeTooSkewed",
    "404, NoSuchBucket",
    "404, ''"
  })
  void onlyAVmWaitsAfterARefusal(int status, String code) throws IOException {
    answers.addAll(Collections.nCopies(4, error(status, code)));
    answers.add(OK);
    assertThatThrownBy(() -> bucket.read("object", 0, 1))
        .isInstanceOf(ClusterException.class)
        .hasMessageNotContaining("not responding");
    servers.started(this);
    assertThat(bucket.read("object", 0, 1)).containsExactly('x');
    assertThat(String.join("\n", warnings)).containsSubsequence("24 hours", "responding again");
  }

  @Test
  void readsANewKeyButNotAHalfWrittenOne() throws IOException {
    answers.addAll(List.of(error(400, "ExpiredToken"), error(400, "ExpiredToken"), OK));
    configure("access-key = 'ne");
    assertThatThrownBy(() -> bucket.read("object", 0, 1)).hasMessageContaining("ExpiredToken");
    configure("access-key = 'new'\nsession-token = 'token'");
    bucket.read("object", 0, 1);
    assertThat(headers.getFirst("Authorization")).contains("Credential=new/");
    assertThat(headers.getFirst("X-Amz-Security-Token")).isEqualTo("token");
    assertThat(warnings)
        .containsExactly("using the new credentials for the bucket from the cluster file");
  }
}
