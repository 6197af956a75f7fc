package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BootOutput;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.live.LiveImages;
import io.intarsia.mirror.PlainMirrors;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.read.SuspectPacks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A store with every kind of file. It has a current mirror, and a stale one that still has a token,
 * a share, a publication and an OpenStack image that were removed since.
 */
public final class CompleteStore implements AutoCloseable {
  public static final String SHARED = new UUID(0, 1).toString();
  public static final String DELETED = new UUID(0, 2).toString();

  private static final String KEY = "01".repeat(32);
  private static final String IMAGES = "/image/v2/images";
  private static final String JSON = "application/json";

  public final Path store;
  public final Path mirror;
  public final Path staleMirror;

  private final Path home;
  private final List<String> options = new ArrayList<>();
  private final HttpServer webhook =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  public CompleteStore(Path home, boolean isEncrypted) throws Exception {
    this.home = Files.createDirectories(home);
    store = home.resolve(".intarsia");
    mirror = home.resolve("mirror");
    staleMirror = home.resolve("stale");
    webhook.start();
    if (isEncrypted) {
      options.addAll(List.of("--key-file", Files.writeString(home.resolve("key"), KEY).toString()));
      good("init", "--encrypt");
    }
    useImages();
    if (!isEncrypted) {
      useDirectory();
    }
    try (Library library = open()) {
      useBackups(LibraryServices.of(library).backups());
      useOtherServices(library);
      grantAndRevoke(library);
    }
    readAsVm();
    if (isEncrypted) {
      good("key", "rotate", "--reencrypt");
      assertThat(json("stats").get("readCacheBytes").asLong())
          .as("frames under the old key")
          .isZero();
      readAsVm();
    }
    good("reindex", "--text");
    view();
    good("verify", "--sample", "50%");
    new PlainMirrors(store).accept();

    good("mirror", mirror.toString());
    good("mirror", mirror.toString()); // the first has added a copy of its snapshot's manifest
    // The snapshot has outdated the measurement of space. One that is taken after a repair would
    // differ, because it includes the index, which a rebuild merges into a smaller file.
    good("list");
    String pack = StoreBackend.of(store).blobs().list("packs/").getFirst();
    new SuspectPacks(StoreBackend.of(store).blobs())
        .add(Objects.requireNonNull(StoreParity.pack(pack)));
    copy(store, saved(store));
    copy(mirror, saved(mirror));
  }

  private void useImages() throws Exception {
    good("checkin", disk("first"), "disk");
    good("config", "gc.slack", "0%");
    good("checkin", disk("second"), "disk", "--keep-file");
    good("config", "undelete.days", "0");
    good("remove", "disk@1");
    good("gc");
    good("config", "gc.slack", "1%");
    good("protect", "disk@2");
    good("packages", "--all");
    good("stats", "disk");
    good("clone", "disk", "vm");
    good("config", "read-cache.size", "1GiB");
  }

  private void useDirectory() throws IOException {
    try (SimulatedMount mount = new SimulatedMount(store).mount()) {
      mount.write("small", 0, new byte[] {1});
      mount.write("large", 1 << 20, new byte[] {2});
      mount.pass(Duration.ofSeconds(10));
    }
  }

  private static void useBackups(BackupRecords backups) throws IOException {
    Instant now = Instant.now();
    backups.report(
        new BackupAttempt(
            "a",
            SHARED,
            "host",
            "disk",
            2,
            null,
            List.of("slow"),
            null,
            1,
            1,
            List.of(Gap.of(GapKind.BACKUP_DISK, "a", null, "vdb", "shared"))));
    for (BackupCheck.Kind kind : BackupCheck.Kind.values()) {
      BootOutput output =
          kind == BackupCheck.Kind.BOOTED ? new BootOutput("login:", new byte[1]) : null;
      backups.record(
          "disk", new BackupCheck(kind, 2, now, BackupCheck.Outcome.PASSED, "vault", output));
    }
    backups.recordCopies("disk", "vault", List.of(2));
    for (String id : List.of("01", "02")) {
      backups.recordRun(
          new NightlyRun(
              id, "host", "", now, now, NightlyRun.State.SUCCEEDED, null, List.of(), List.of()));
    }
    backups.recordProgress(
        new NightlyRun(
            "03", "host", "", now, now, NightlyRun.State.RUNNING, null, List.of(), List.of()));
  }

  private void useOtherServices(Library library) throws IOException {
    LocalServices.of(library)
        .reportScan("", List.of(ScanOutcome.of(new ImageReference("disk", 2), true, List.of("a"))));
    ReleaseService releases = LocalServices.of(library).releases();
    var inputs = new PatchInputs("0".repeat(16), "", "", "");
    releases.recordAttempt(
        "disk", new PatchAttempt(inputs, 2, null, PatchAttempt.Result.FAILED, "", List.of(), null));
    EvidenceLog log = EvidenceLog.of("log");
    releases.recordEvidence(
        "disk",
        inputs.attempt(),
        EvidenceCodec.encode(
            new PatchEvidence(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), log, log, log)));
    releases.recordTimer("host", null, List.of("disk"));
    // A plain mirror could not restore these settings.
    if (LocalServices.of(library).isEncrypted()) {
      good("notify", "--webhook", "http://127.0.0.1:" + webhook.getAddress().getPort());
    }
    // Their real writers need a cluster, a guest or a second store.
    String id = library.versions("disk").getLast().id();
    for (String name :
        List.of(
            "schedules/gc-60s",
            "boot/" + id,
            "stable/" + id + "-a",
            "notified/a",
            "mirrored",
            "mirrored-accounts",
            "missing-ancestors")) {
      LocalServices.of(library).serviceFiles().change(name, _ -> "[]");
    }
    try (Workspace workspace = new Workspace(store, CompleteStore::key)) {
      ServiceStore.of(workspace.store()).write(ServicePaths.of("of-another-program"), "[]");
    }
  }

  private void grantAndRevoke(Library library) throws Exception {
    String password = Files.writeString(home.resolve("password"), "correct horse\n").toString();
    for (String user : List.of("anna.test", "bert.test")) {
      good("user", "add", user, "--password-file", password);
      good("token", "create", "--user", user);
    }
    good("publish", "disk");
    good("checkin", disk("third"), "secret");
    good("publish", "secret");
    try (PageVisitor api = new PageVisitor(library, Principal.ofProcess())) {
      for (String id : List.of(SHARED, DELETED)) {
        api.call("POST", IMAGES, JSON, newImage(id));
        api.call("PUT", IMAGES + "/" + id + "/file", "application/octet-stream", id.repeat(128));
      }
      for (String project : List.of("kept", "withdrawn")) {
        api.call(
            "POST", IMAGES + "/" + SHARED + "/members", JSON, "{\"member\":\"" + project + "\"}");
      }
      api.call("POST", "/image/v2/metadefs/namespaces", JSON, "{\"namespace\":\"own\"}");
      api.call("POST", "/api/uploads", JSON, "", "Tus-Resumable", "1.0.0", "Upload-Length", "9");
      api.ended(
          "/jobs/"
              + JsonMapper.shared()
                  .readTree(api.call("POST", "/api/gc", JSON, ""))
                  .get("id")
                  .asString());
      good("mirror", staleMirror.toString());
      api.call("DELETE", IMAGES + "/" + SHARED + "/members/withdrawn", JSON, "");
      api.call("DELETE", IMAGES + "/" + DELETED, JSON, "");
    }
    good("user", "remove", "bert.test");
    good("unpublish", "secret");
    good("config", "gc.slack", "2%");
    good("publish", "--disable");
    good("gc"); // only a mirrored store has a budget
  }

  private static String newImage(String id) {
    return "{\"id\":\"%s\",\"name\":\"cloud\",\"disk_format\":\"raw\",\"container_format\":\"bare\"}"
        .formatted(id);
  }

  private void readAsVm() throws IOException, InterruptedException {
    try (Library library = open();
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {1}, 0, 1);
      disk.read(0, (int) disk.size());
      // The read cache is written in the background.
      for (int i = 0; i < 600 && library.stats().readCacheBytes() == 0; i++) {
        Thread.sleep(50);
      }
      assertThat(library.stats().readCacheBytes()).isPositive();
    }
  }

  private String disk(String name) throws Exception {
    Path tree = home.resolve(name);
    Files.writeString(
        Files.createDirectories(tree.resolve("etc")).resolve("os-release"), "ID=" + name);
    String image = home.resolve(name + ".raw").toString();
    ProcessBuilder builder =
        new ProcessBuilder("mke2fs", "-q", "-F", "-t", "ext2", "-d", tree.toString(), image, "1m");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    return image;
  }

  /**
   * What users see, apart from temporary state and live images, and from measurements such as sizes
   * and ages.
   */
  public Map<String, Object> view() throws Exception {
    Map<String, Object> view = new TreeMap<>();
    for (String command : List.of("list", "user", "token", "publish", "search os-release")) {
      view.put(command, json(command.split(" ", -1)));
    }
    view.put("checkout", Arrays.hashCode(good("checkout", "disk", "-").out()));
    try (Library library = open();
        PageVisitor api = new PageVisitor(library, Principal.ofProcess())) {
      String shared = IMAGES + "/" + SHARED;
      for (String path :
          List.of(
              "/api/images",
              "/api/images/disk",
              shared + "/file",
              shared + "/members",
              IMAGES,
              "/image/v2/metadefs/namespaces")) {
        view.put(path, api.get(path).body());
      }
      for (String id : List.of(SHARED, DELETED)) {
        assertThat(api.send("POST", IMAGES, JSON, newImage(id)).statusCode())
            .as("reusing " + id)
            .isEqualTo(409);
      }
      view.put(
          "backups",
          LibraryServices.of(library).backups().list().stream().map(BackupStatus::vm).toList());
      view.put("settings", library.settings().gc());
      view.put("runs", LibraryServices.of(library).backups().runsOn("host"));
      ServiceFiles files = LocalServices.of(library).serviceFiles();
      for (String name : files.list("")) {
        if (ServiceStore.isEssential(ServicePaths.of(name))) {
          view.put(ServicePaths.of(name), String.valueOf(files.read(name)));
        }
      }
    }
    if (Files.exists(store.resolve("directory"))) { // last, since it may add a checkpoint
      try (SimulatedMount mount = new SimulatedMount(store).mount()) {
        view.put("directory", mount.digests());
      }
    }
    return view;
  }

  Library open() throws IOException {
    return Libraries.open(store, CompleteStore::key);
  }

  public static Secret key() throws IOException {
    return Secret.of(KEY.getBytes(StandardCharsets.US_ASCII));
  }

  public Run run(String... words) {
    return Run.at(home, withOptions(words));
  }

  public Run good(String... words) {
    return Run.good(home, withOptions(words));
  }

  public JsonNode json(String... words) {
    return Run.json(home, withOptions(words));
  }

  private String[] withOptions(String... words) {
    return Stream.concat(options.stream(), Stream.of(words)).toArray(String[]::new);
  }

  /** Returns the store and its mirror to their first state. */
  public void reset() throws IOException {
    resetStore();
    copy(saved(mirror), mirror);
  }

  public void resetStore() throws IOException {
    copy(saved(store), store);
  }

  /** The first state of the store or its mirror. */
  public static Path saved(Path directory) {
    return Path.of(directory + "-saved");
  }

  public static List<String> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile)
          .map(file -> directory.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    FileTrees.delete(to);
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  @Override
  public void close() {
    webhook.stop(0);
  }
}
