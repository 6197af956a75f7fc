package io.intarsia.server.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.command.notify.Webhook;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.job.Jobs;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.helper.SimpleMessageListener;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.wiser.Wiser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** When a message is sent, as a webhook's receiver sees it. */
class NotificationsTest {
  private static final OutboundConnections OUTBOUND = new OutboundConnections(Map.of());

  @TempDir Path home = Path.of("");
  private final List<JsonNode> received = new CopyOnWriteArrayList<>();
  private final Instant now = Instant.now();
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile int status = 204;
  private volatile String authorization = "";
  private HttpServer receiver;
  private LocalServices library;
  private Notifications notifications;

  @BeforeEach
  void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          JsonNode message = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
          authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
          if (status == 204) {
            received.add(message);
          }
          attempts.incrementAndGet();
          exchange.sendResponseHeaders(status, status == 204 ? -1 : 0);
          if (status != 204) {
            exchange
                .getResponseBody()
                .write("no hook at /secret\nsecond line".getBytes(StandardCharsets.UTF_8));
          }
          exchange.close();
        });
    receiver.start();
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    library.checkIn(
        CheckInRequest.of(Files.write(home.resolve("disk"), new byte[4096]), "web"),
        Progress.none());
    notifications = new Notifications(library, OUTBOUND);
    Webhook webhook =
        Webhook.of("http://me:p%40ss@127.0.0.1:" + receiver.getAddress().getPort() + "/secret");
    notifications.change(_ -> new NotifySettings(webhook, null, "https://images.example.org/"));
  }

  @AfterEach
  void stop() throws IOException {
    receiver.stop(0);
    library.close();
  }

  private void reportFailedBackup(String vm) throws IOException {
    String uuid = new UUID(0, vm.hashCode()).toString();
    library
        .backups()
        .report(new BackupAttempt(vm, uuid, "kvm1", "db", null, "no room", List.of(), null, 0, 0));
  }

  /**
   * The subjects of the alerts received, except disk alerts: the test machine's disk may be full.
   */
  private List<String> subjects() {
    return received.stream()
        .flatMap(message -> message.get("concerns").valueStream())
        .filter(each -> !each.get("kind").asString().equals("disk"))
        .map(each -> each.get("subject").asString())
        .toList();
  }

  @Test
  void notifiesOncePerCauseAcrossConcurrentServers() throws Exception {
    reportFailedBackup("a");
    reportFailedBackup("b");
    try (ExecutorService servers = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Object> round = () -> new Notifications(library, OUTBOUND).send(null, now);
      for (Future<Object> each : servers.invokeAll(List.of(round, round, round))) {
        each.get();
      }
    }
    assertThat(received).hasSize(1);
    reportFailedBackup("a");
    reportFailedBackup("c");
    notifications.send(null, now.plus(Duration.ofDays(30)));
    assertThat(subjects()).containsExactly("a", "b", "c");
  }

  @Test
  void renotifiesARecurringCauseOnlyAfterAQuietPeriod() throws IOException {
    Instant time = now;
    for (int pause : List.of(0, 14, 16)) {
      time = time.plus(Duration.ofMinutes(pause));
      reportFailedBackup("a");
      notifications.send(null, time);
      assertThat(subjects()).hasSize(pause < 15 ? 1 : 2);
      library.backups().forget("a");
      notifications.send(null, time);
    }
  }

  @Test
  void retriesARejectedMessageAndRedactsTheError() throws IOException {
    reportFailedBackup("a");
    status = 500;
    notifications.send(null, now);
    Notifications.State state = new Notifications(library, OUTBOUND).states().getFirst();
    assertThat(state.error() + state.channel().target())
        .contains("500: no hook at /...")
        .doesNotContain("secret", "second line", "me:");
    status = 204;
    notifications.send(null, now);
    notifications.send(null, now);
    assertThat(subjects()).containsExactly("a");
    assertThat(notifications.states().getFirst().error()).isNull();
  }

  @Test
  void backsOffUpTo30MinutesButSendsNewCausesImmediately() throws IOException {
    reportFailedBackup("a");
    status = 500;
    Jobs jobs =
        new Jobs(
            new RequestGate(library, _ -> null, _ -> {}),
            LocalServices.of(library).serviceFiles(),
            _ -> {});
    List<Integer> minutes = new ArrayList<>();
    for (int minute = 0; minute < 95; minute++) {
      if (!notifications.send(jobs, now.plus(Duration.ofMinutes(minute))).isEmpty()) {
        minutes.add(minute);
      }
    }
    assertThat(minutes).containsExactly(0, 1, 3, 7, 15, 31, 61, 91).hasSize(attempts.get());
    status = 204;
    reportFailedBackup("b");
    notifications.send(jobs, now.plus(Duration.ofMinutes(95)));
    assertThat(subjects()).containsExactly("a", "b");
  }

  @Test
  void aDeferredRecipientIsRetriedAlone() throws IOException {
    Set<String> deferred = ConcurrentHashMap.newKeySet();
    List<String> mails = new CopyOnWriteArrayList<>();
    SMTPServer server =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .simpleMessageListener(
                new SimpleMessageListener() {
                  @Override
                  public boolean accept(String from, String to) {
                    return !deferred.contains(to);
                  }

                  @Override
                  public void deliver(String from, String to, InputStream data) throws IOException {
                    Pattern.compile("- (vm\\d) ")
                        .matcher(new String(data.readAllBytes(), StandardCharsets.UTF_8))
                        .results()
                        .forEach(vm -> mails.add(vm.group(1) + " " + to));
                  }
                })
            .build();
    server.start();
    try {
      Mail mail =
          Mail.of(
              List.of("a@x.test", "b@x.test"),
              "a@x.test",
              "smtp://127.0.0.1:" + server.getPortAllocated(),
              null);
      notifications.change(_ -> new NotifySettings(null, mail, null));
      deferred.add("b@x.test");
      for (String vm : List.of("vm1", "vm2")) {
        reportFailedBackup(vm);
        notifications.send(null, now);
        assertThat(notifications.states().getFirst().error()).isNotNull();
      }
      assertThat(mails).containsExactly("vm1 a@x.test", "vm2 a@x.test");
      deferred.clear();
      new Notifications(library, OUTBOUND).send(null, now);
      assertThat(notifications.send(null, now)).isEmpty();
      assertThat(mails)
          .containsExactlyInAnyOrder(
              "vm1 a@x.test", "vm2 a@x.test", "vm1 b@x.test", "vm2 b@x.test");
      assertThat(notifications.states().getFirst().error()).isNull();
    } finally {
      server.stop();
    }
  }

  private JsonNode sentTo(String path) throws IOException {
    Webhook webhook = Webhook.of("http://127.0.0.1:" + receiver.getAddress().getPort() + path);
    notifications.change(_ -> new NotifySettings(webhook, null, "https://images.example.org/"));
    notifications.send(null, now);
    return received.getLast();
  }

  @Test
  void chatServicesGetTheirOwnFormats() throws IOException {
    for (int i = 0; i < 10; i++) {
      reportFailedBackup("x".repeat(150) + i);
    }
    assertThat(sentTo("/v1/spaces/A/messages?key=k").propertyNames()).containsExactly("text");
    assertThat(sentTo("/api/webhooks/1/t").get("content").asString())
        .hasSizeBetween(1000, 2000)
        .endsWith("...\n```\nhttps://images.example.org/");
    assertThat(sentTo("/api/webhooks/1/t/slack").has("text")).isTrue();
    assertThat(
            sentTo("/workflows/1/triggers/manual/paths/invoke?sig=s")
                .at("/attachments/0/content/body/0/inlines/0")
                .asString())
        .startsWith("Intarsia: ");
  }

  @Test
  void reportsAStoreFailureOnceWithoutRepeatingOtherAlerts() throws IOException {
    reportFailedBackup("a");
    notifications.send(null, now);
    Path settings = home.resolve("store/service/notify.json");
    Path aside = Files.move(settings, home.resolve("aside"));
    Files.delete(home.resolve("store/service/copies/notify.json"));
    Files.writeString(settings, "damaged");
    notifications.send(null, now);
    notifications.send(null, now.plus(Duration.ofHours(1)));
    Files.move(aside, settings, StandardCopyOption.REPLACE_EXISTING);
    notifications.send(null, now.plus(Duration.ofHours(2)));
    assertThat(subjects()).containsExactly("a", "The store");
  }

  @Test
  void testMessageDoesNotSuppressPendingAlerts() throws IOException {
    String vm = "<!channel> ``` @all";
    reportFailedBackup(vm);
    assertThat(notifications.test(now)).singleElement().matches(state -> state.error() == null);
    assertThat(received).singleElement().matches(message -> message.get("test").asBoolean());
    assertThat(authorization).isEqualTo("Basic bWU6cEBzcw==");
    notifications.send(null, now);
    assertThat(subjects()).containsExactly(vm);
    assertThat(received.getLast().at("/concerns/0/url").asString())
        .startsWith("https://images.example.org/backups/");
    assertThat(received.getLast().get("text").asString())
        .matches("[^`<@]*```[^`<]*@all[^`<]*```[^`<@]*");
  }

  @Test
  void tellsAnOwnerOnlyOfOwnImagesAndReadableBases() throws IOException {
    Wiser mailbox = Wiser.create(SMTPServer.port(0).bindAddress(InetAddress.getLoopbackAddress()));
    mailbox.start();
    Path disk = home.resolve("disk");
    Account anna = new Account("anna.test", Set.of(), false);
    try (AccountService accounts = Accounts.of(library)) {
      String server = "smtp://127.0.0.1:" + mailbox.getServer().getPortAllocated();
      Mail mail = Mail.of(List.of("ops@x.test"), "ops@x.test", server, null);
      notifications.change(_ -> new NotifySettings(null, mail, null));
      accounts.addAccount(anna.withEmail("anna@x.test"), null);
      accounts.changeAccount(anna); // as from an older client
      library.checkIn(CheckInRequest.of(disk, "secret"), Progress.none());
      for (List<String> pair :
          List.of(List.of("shop", "web"), List.of("blog", "secret"), List.of("foreign", "web"))) {
        library.checkIn(
            CheckInRequest.of(disk, pair.get(0)).withDerivedFrom(ImageReference.parse(pair.get(1))),
            Progress.none());
      }
      for (String own : List.of("shop", "blog")) {
        library.setOwner(/* name= */ own, /* owner= */ anna.name());
      }
      for (String readable : List.of("web", "foreign")) {
        library.changeAccess(readable, List.of(new AccessGrant(anna.name(), AccessRight.READ)));
      }
      Path updated = Files.writeString(home.resolve("updated"), "new ".repeat(1024));
      for (String base : List.of("web", "secret")) {
        library.checkIn(CheckInRequest.of(updated, base), Progress.none());
      }
      notifications.send(null, now);
      notifications.send(null, now);
      accounts.changeAccount(anna.withEmail(""));
      assertThat(accounts.accounts().getFirst().email()).isNull();
    } finally {
      mailbox.stop();
    }
    assertThat(mailbox.getMessages())
        .filteredOn(each -> each.getEnvelopeReceiver().equals("anna@x.test"))
        .map(each -> new String(each.getData(), StandardCharsets.UTF_8))
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains("shop is derived from web@1")
        .doesNotContain("secret", "blog", "foreign", "--store");
  }

  @Test
  void reportsOnlyTheOutdatedImagesThatARunOfPatchLeavesBehind() throws IOException {
    checkIn("old", "web@1");
    checkIn("web", "web@1");
    notifications.send(null, now);
    checkIn("shop", "web@2");
    checkIn("blog", "web@2");
    checkIn("news", "blog@1");

    checkIn("web", "web@2");
    library.releases().recordRun(7, List.of(new ImageReference("web", 3)), false);
    notifications.send(null, now);
    assertThat(subjects()).containsExactly("old");

    checkIn("shop", "web@3");
    library.releases().recordRun(7, List.of(), true);
    notifications.send(null, Instant.now().plus(Duration.ofHours(1)));
    assertThat(subjects())
        .containsExactlyInAnyOrder("old", "blog", "news", library.principal().name());
  }

  private void checkIn(String image, String parent) throws IOException {
    Path disk = Files.writeString(home.resolve("disk"), (image + parent).repeat(512));
    library.checkIn(
        CheckInRequest.of(disk, image).withDerivedFrom(ImageReference.parse(parent)),
        Progress.none());
  }

  @Test
  void tellsEachOwnerOnceOfARunOfPatchAndOfItsStoppedTimer() throws IOException {
    Wiser mailbox = Wiser.create(SMTPServer.port(0).bindAddress(InetAddress.getLoopbackAddress()));
    mailbox.start();
    try (AccountService accounts = Accounts.of(library)) {
      String server = "smtp://127.0.0.1:" + mailbox.getServer().getPortAllocated();
      Mail mail = Mail.of(List.of("ops@x.test"), "ops@x.test", server, null);
      notifications.change(_ -> new NotifySettings(null, mail, null));
      for (String name : List.of("anna", "bert", "carl")) {
        var account = new Account(name + ".test", Set.of(), false);
        accounts.addAccount(account.withEmail(name + "@x.test"), null);
      }
      List<String> images = List.of("anna-web", "bert-db", "anna-shop");
      for (String image : images) {
        library.checkIn(CheckInRequest.of(home.resolve("disk"), image), Progress.none());
        library.setOwner(image, image.substring(0, 4) + ".test");
        library.releases().recordRun(7, List.of(new ImageReference(image, 1)), false);
        notifications.send(null, Instant.now());
      }
      library.releases().recordRun(7, List.of(), true);
      library.releases().recordTimer("patcher", null, images);
      for (int days : List.of(0, 0, 1, 3, 3, 5)) {
        notifications.send(null, Instant.now().plus(Duration.ofDays(days)));
      }
    } finally {
      mailbox.stop();
    }
    Map<String, List<String>> texts =
        mailbox.getMessages().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.getEnvelopeReceiver(),
                    Collectors.mapping(
                        each ->
                            new String(each.getData(), StandardCharsets.UTF_8).replace("=\r\n", ""),
                        Collectors.toList())));
    assertThat(texts).containsOnlyKeys("ops@x.test", "anna@x.test", "bert@x.test");
    assertThat(texts.get("anna@x.test"))
        .satisfiesExactly(
            text -> assertThat(text).contains("anna-web@1, anna-shop@1").doesNotContain("bert"),
            text -> assertThat(text).contains("patcher has not completed a run"));
  }
}
