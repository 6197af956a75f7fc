package io.intarsia.server.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.remote.client.OutwardConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** When a message is sent, as a webhook's receiver sees it. */
class NotificationsTest {
  private static final OutwardConnections OUTWARD = new OutwardConnections(Map.of());

  @TempDir Path home = Path.of("");
  private final List<JsonNode> received = new CopyOnWriteArrayList<>();
  private final Instant now = Instant.now();
  private volatile int status = 204;
  private volatile String login = "";
  private HttpServer receiver;
  private Library library;
  private Notifications notifications;

  @BeforeEach
  void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/secret",
        exchange -> {
          JsonNode message = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
          login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
          if (status == 204) {
            received.add(message);
          }
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    receiver.start();
    library = Libraries.create(home.resolve("store"), 1 << 16);
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("disk"), new byte[4096]), "web"),
        Progress.none());
    notifications = new Notifications(library, OUTWARD);
    Webhook webhook =
        Webhook.of("http://me:p%40ss@127.0.0.1:" + receiver.getAddress().getPort() + "/secret");
    notifications.change(_ -> new NotifySettings(webhook, null, "https://images.example.org/"));
  }

  @AfterEach
  void stop() throws IOException {
    receiver.stop(0);
    library.close();
  }

  private void fail(String vm) throws IOException {
    String uuid = new UUID(0, vm.hashCode()).toString();
    library.backups().report(new BackupAttempt(vm, uuid, "kvm1", "db", null, "no room"));
  }

  /** What the messages were about. The disk of the machine that runs the test may be full. */
  private List<String> subjects() {
    return received.stream()
        .flatMap(message -> message.get("concerns").valueStream())
        .filter(each -> !each.get("kind").asString().equals("disk"))
        .map(each -> each.get("subject").asString())
        .toList();
  }

  @Test
  void eachCauseHasOneMessageWhateverTheServers() throws Exception {
    fail("a");
    fail("b");
    try (ExecutorService servers = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Object> round = () -> new Notifications(library, OUTWARD).send(null, now);
      for (Future<Object> each : servers.invokeAll(List.of(round, round, round))) {
        each.get();
      }
    }
    assertThat(received).hasSize(1);
    fail("a");
    fail("c");
    notifications.send(null, now.plus(Duration.ofDays(30)));
    assertThat(subjects()).containsExactly("a", "b", "c");
  }

  @Test
  void aCauseThatComesBackIsNewOnlyAfterAPause() throws IOException {
    Instant time = now;
    for (int pause : List.of(0, 14, 16)) {
      time = time.plus(Duration.ofMinutes(pause));
      fail("a");
      notifications.send(null, time);
      assertThat(subjects()).hasSize(pause < 15 ? 1 : 2);
      library.backups().forget("a");
      notifications.send(null, time);
    }
  }

  @Test
  void aRefusedMessageIsSentAgainAndItsErrorHasNoSecret() throws IOException {
    fail("a");
    status = 500;
    notifications.send(null, now);
    Notifications.State state = new Notifications(library, OUTWARD).states().getFirst();
    assertThat(state.error() + state.channel().target())
        .contains("500")
        .doesNotContain("secret", "me:");
    status = 204;
    notifications.send(null, now);
    notifications.send(null, now);
    assertThat(subjects()).containsExactly("a");
    assertThat(notifications.states().getFirst().error()).isNull();
  }

  @Test
  void aStoreThatFailsIsOneCauseAndRepeatsNoOther() throws IOException {
    fail("a");
    notifications.send(null, now);
    Path settings = home.resolve("store/service/notify.json");
    Path aside = Files.move(settings, home.resolve("aside"));
    Files.writeString(settings, "damaged");
    notifications.send(null, now);
    notifications.send(null, now.plus(Duration.ofHours(1)));
    Files.move(aside, settings, StandardCopyOption.REPLACE_EXISTING);
    notifications.send(null, now.plus(Duration.ofHours(2)));
    assertThat(subjects()).containsExactly("a", "The store");
  }

  @Test
  void theTestIsOneMessageAndLeavesTheCausesTheirs() throws IOException {
    String vm = "<!channel> ``` @all";
    fail(vm);
    assertThat(notifications.test(now)).singleElement().matches(state -> state.error() == null);
    assertThat(received).singleElement().matches(message -> message.get("test").asBoolean());
    assertThat(login).isEqualTo("Basic bWU6cEBzcw==");
    notifications.send(null, now);
    assertThat(subjects()).containsExactly(vm);
    assertThat(received.getLast().at("/concerns/0/url").asString())
        .isEqualTo("https://images.example.org/backups");
    assertThat(received.getLast().get("text").asString())
        .matches("[^`<@]*```[^`<]*@all[^`<]*```[^`<@]*");
  }
}
