package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.RemoteSession.Entry;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.Task;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The life of the rclone process, and the user's settings. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RemoteTest {
  private static final Rclone RCLONE = new Rclone(Map.of("RCLONE_CONFIG", ""), Rclone.STALL);

  @TempDir private Path directory;
  private final List<Remote> remotes = new ArrayList<>();

  @AfterEach
  void disconnect() {
    remotes.forEach(Remote::disconnect);
  }

  /** Runs a script before the real rclone, and records each process. */
  private Rclone after(String script, Duration stall) throws IOException {
    String text = "#!/bin/sh\necho $$ >>\"$0.pids\"\nPATH=${PATH#*:}\n%s\nexec rclone \"$@\"\n";
    Path program = Files.writeString(directory.resolve("rclone"), text.formatted(script));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return new Rclone(
        Map.of("PATH", directory + ":" + System.getenv("PATH"), "RCLONE_CONFIG", ""), stall);
  }

  /** Whether each process that was started is still running. */
  private List<Boolean> running() throws IOException {
    return Files.readAllLines(directory.resolve("rclone.pids")).stream()
        .map(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent())
        .toList();
  }

  private Remote remote(Rclone rclone, String path) {
    remotes.add(new Remote(rclone, path, RateLimit.NONE));
    return remotes.getLast();
  }

  private static Remote simulated(Rclone rclone, boolean isBucket, FaultySession.Fault fault) {
    RemoteSession session =
        new SimulatedRclone(new TreeMap<>(), isBucket, true, new Random(1), _ -> {});
    return new Remote(rclone, SimulatedRclone.ROOT, _ -> new FaultySession(session, null, fault));
  }

  @Test
  void anUpdateOverSftpTakesOneProcessAndFewLogins() throws Exception {
    Path store = directory.resolve("store");
    try (Library library = Libraries.create(store, StoreOptions.ofChunkSize(4096))) {
      for (int i = 0; i < 6; i++) {
        Path disk = Files.writeString(directory.resolve("disk"), ("abc" + i).repeat(1024));
        library.checkIn(CheckInRequest.of(disk, "a"), Progress.none());
      }
    }
    Path far = Files.createDirectory(directory.resolve("far"));
    KeyPairGenerator keys = KeyPairGenerator.getInstance("Ed25519");
    Path key =
        Files.writeString(
            directory.resolve("key"),
            "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(
                    "PRIVATE KEY",
                    Base64.getEncoder()
                        .encodeToString(keys.generateKeyPair().getPrivate().getEncoded())));
    Process server =
        RCLONE
            .process(
                List.of(
                    "serve",
                    "sftp",
                    "-v",
                    "--stats=0",
                    "--no-auth",
                    "--addr=127.0.0.1:0",
                    "--key=" + key,
                    far.toString()))
            .start();
    try (Workspace workspace = new Workspace(store);
        Scanner log = new Scanner(server.getErrorStream(), StandardCharsets.UTF_8)) {
      String port = log.findWithinHorizon("(?<=127\\.0\\.0\\.1:)\\d+", 0);
      FutureTask<Long> logins = new FutureTask<>(() -> log.findAll("SSH login from").count());
      Threads.ahead("log", logins);
      String path = ":sftp,host=127.0.0.1,port=%s,key_file='%s':mirror".formatted(port, key);
      AtomicInteger pauses = new AtomicInteger();
      FaultySession.Fault countPauses =
          request -> {
            pauses.addAndGet(request.startsWith("pause") ? 1 : 0);
            return null;
          };
      Remote remote =
          new Remote(
              after("", Rclone.STALL),
              path,
              each -> new FaultySession(new RcloneSession(each, path), null, countPauses));
      remotes.add(remote);

      assertThat(
              new Mirror(workspace, remote, false, Progress.none())
                  .updateAndVerify(100)
                  .verifiedFiles())
          .isGreaterThan(20);
      assertThat(pauses).hasValue(1);

      server.toHandle().destroyForcibly();
      assertThat(logins.get()).isBetween(1L, 10L);
      assertThat(running()).containsExactly(false);
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  @Test
  void seesTheChangesOfOtherHosts() throws IOException {
    Remote remote = remote(RCLONE, directory.toString());
    Path claim = Files.writeString(directory.resolve("claim"), "held");
    assertThat(remote.lookUp(List.of("claim")))
        .isEqualTo(remote.list(1))
        .containsEntry("claim", 4L);

    Files.writeString(claim, "\n");
    assertThat(remote.lookUp(List.of("claim")))
        .isEqualTo(remote.list(1))
        .containsEntry("claim", 1L);
  }

  @Test
  void aCommandTimesOutWhenStatisticsStopAdvancing() throws IOException {
    String script =
        "while sleep 0.05; do echo '{\"stats\":{\"bytes\":5,\"elapsedTime\":'$(date +%s%N)'}}' >&2; done";

    assertThat(after(script, Duration.ofMillis(300)).run(List.of("lsf"), Progress.none()).error())
        .startsWith("rclone made no progress");
  }

  @Test
  void killsAProcessWhoseRemoteIsSilent() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Remote remote =
          remote(
              after("", Duration.ofSeconds(1)),
              ":http,url='http://127.0.0.1:%d/':".formatted(silent.getLocalPort()));

      assertThatThrownBy(() -> remote.list(1))
          .hasMessage("cannot list :http,...:: rclone made no progress for 1 second");
      assertThat(running()).containsExactly(false);
    }
  }

  @Test
  void anInterruptKillsTheProcessAndACleanupGetsAnother() throws IOException {
    Remote remote = remote(after("", Rclone.STALL), directory.toString());
    Thread caller = Thread.currentThread();
    Task interrupt =
        (_, _) -> {
          caller.interrupt();
          Threads.await(new CompletableFuture<String>());
        };

    assertThatThrownBy(() -> remote.tryOnce("use", "", interrupt))
        .isInstanceOf(InterruptedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(remote.list(1)).containsKey("rclone");
    assertThat(running()).containsExactly(false, true);
  }

  @Test
  void theProcessRequiresThePassword() throws IOException {
    Rclone rclone = after("RCLONE_RC_PASS=another", Rclone.STALL).with("RC_NO_AUTH", "true");

    assertThatThrownBy(() -> remote(rclone, directory.toString()).list(1))
        .hasMessageContaining("401");
  }

  @Test
  void ignoresTheUsersRemoteControlSettings() throws IOException {
    Rclone rclone =
        RCLONE
            .with("RC_ADDR", "127.0.0.1:invalid")
            .with("RC_HTPASSWD", Files.createFile(directory.resolve("users")).toString())
            .with("RC_USER", "")
            .with("RC_BASEURL", "/other");

    assertThat(remote(rclone, directory.toString()).list(1)).containsOnlyKeys("users");
  }

  /** The response is canned, because rclone 1.60 lacks the command. */
  @Test
  void readsStorageClassesFromTheRestoreStatus() throws IOException {
    byte[] response =
        """
        {"result": [
          {"Remote": "packs/cold", "VersionID": null,
           "RestoreStatus": {"IsRestoreInProgress": true, "RestoreExpiryDate": null},
           "StorageClass": "GLACIER"},
          {"Remote": "warm", "VersionID": null, "RestoreStatus": null, "StorageClass": "STANDARD"}]}
        """
            .getBytes(StandardCharsets.UTF_8);
    CompletableFuture<String> request = new CompletableFuture<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/backend/command",
        exchange -> {
          try (exchange) {
            request.complete(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
          }
        });
    server.start();
    String script =
        "echo '{\"level\":\"notice\",\"msg\":\"http://127.0.0.1:%d/\"}' >&2; cat >/dev/null; exit"
            .formatted(server.getAddress().getPort());
    try (RcloneControl control = new RcloneControl(after(script, Rclone.STALL))) {
      assertThat(new RcloneRequests(control, "s3:bucket", 1, 1).listStorageClasses("s3:bucket"))
          .containsExactly(
              new Entry("packs/cold", 0, "", "GLACIER"), new Entry("warm", 0, "", "STANDARD"));
      assertThat(request.resultNow()).contains("restore-status", "s3:bucket", "\"all\"");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aLimitedUploadReachesTheUsersTimeLimit() throws IOException {
    Files.write(directory.resolve("file"), new byte[16 << 20]);
    Remote remote =
        new Remote(RCLONE.with("MAX_DURATION", "1s"), ":memory:bucket", new RateLimit(100_000));
    remotes.add(remote);

    assertThatThrownBy(() ->
            remote.upload(
                directory, List.of("file"), Existing.REPLACE, Pace.IN_ORDER, Progress.none()))
        .hasMessageContaining("RCLONE_MAX_DURATION");
  }

  @Test
  void raisesTransfersOnlyForBucketsWithoutAUserLimit() throws IOException {
    assertThat(simulated(RCLONE, false, _ -> null).transfers(16).width()).isEqualTo(4);
    assertThat(simulated(RCLONE, true, _ -> null).transfers(16).width()).isEqualTo(16);
    assertThat(simulated(RCLONE.with("TRANSFERS", "1"), true, _ -> null).transfers(16).width())
        .isOne();
  }

  @Test
  void onlyAMissingDirectoryCountsAsEmpty() throws IOException {
    Files.createDirectory(
        directory.resolve("private"), PosixFilePermissions.asFileAttribute(Set.of()));
    String unprivileged =
        "[ $(id -u) != 0 ] || exec setpriv --bounding-set=-all --inh-caps=-all rclone \"$@\"";
    Remote remote = remote(after(unprivileged, Rclone.STALL), directory.toString());

    assertThat(remote.child("missing").list(1)).isEmpty();
    assertThatThrownBy(() -> remote.list(2))
        .hasMessageContainingAll("rclone failed", "permission denied");
  }

  @Test
  void redactsCredentialsInConnectionStrings() throws IOException {
    Rclone rclone =
        after("echo \"cannot use $RCLONE_CONFIG_INTARSIAMIRROR_REMOTE\" >&2; exit 1", Rclone.STALL);
    Remote remote =
        remote(rclone, ":s3,endpoint='http://host:80',secret_access_key=hunter2:bucket/images");

    assertThatThrownBy(() -> remote.list(1))
        .hasMessageStartingWith("cannot list :s3,...:bucket/images: rclone failed: cannot use :s3")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void findsArchivedFilesWhenListingsOmitTheClass() throws IOException {
    List<Entry> classes =
        List.of(new Entry("cold", 0, "", "GLACIER"), new Entry("warm", 0, "", "STANDARD"));
    Remote remote =
        simulated(
            RCLONE, true, request -> request.startsWith("listStorageClasses") ? classes : null);

    assertThat(remote.archived(1)).containsExactly("cold");
  }

  @Test
  void anSmbShareIsNotAnObjectStore() throws IOException {
    JsonNode share = Json.parse("{\"Features\":{\"BucketBased\":true,\"DirMove\":true}}");
    assertThat(Backend.of(share).isBucket()).isFalse();
  }
}
