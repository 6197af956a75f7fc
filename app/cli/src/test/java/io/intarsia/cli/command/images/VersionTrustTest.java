package io.intarsia.cli.command.images;

import static io.intarsia.library.record.VersionTrust.ADMINISTRATOR;
import static io.intarsia.library.record.VersionTrust.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.VersionId;
import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupDescription.Consistency;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.record.VersionTrust.Source;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.remote.client.ClientClones;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.store.RecordLog;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each way in which a version comes to exist or changes hands, with the trust that it then has. */
@Tag("daemon")
class VersionTrustTest {
  private static final Principal ROOT = new Principal("root");
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);
  private static final Principal BOB = new Principal("bob.test", Set.of(), false);
  private static final Principal TOKEN =
      new Principal("ci.test", Set.of(), true, new AtMost(AccessRight.WRITE, Set.of()));

  private static final VersionTrust BY_ANNA = VersionTrust.ofUser(ANNA.name());
  private static final VersionTrust OTHERS = VersionTrust.of(Source.OTHER_USERS);
  private static final VersionTrust LIMITED = VersionTrust.of(Source.LIMITED_TOKEN);
  private static final VersionTrust GUEST = VersionTrust.of(Source.GUEST);
  private static final VersionTrust BACKUP = VersionTrust.of(Source.BACKUP);
  private static final VersionTrust CLOUD = VersionTrust.of(Source.OPENSTACK);

  @TempDir Path home = Path.of("");

  private final Random random = new Random(1);

  @SuppressWarnings("NullAway.Init")
  private Deployment deployment;

  @SuppressWarnings("NullAway.Init")
  private LocalServices store;

  @FunctionalInterface
  private interface Action {
    void add(String image) throws Exception;
  }

  /**
   * @param version what the action adds
   * @param fromLog its trust if an older release had added it
   */
  private record Way(String version, Action action, VersionTrust trust, VersionTrust fromLog) {
    Way(String version, Action action, VersionTrust trust) {
      this(version, action, trust, trust);
    }
  }

  private List<Way> onTheHost() {
    return List.of(
        // Check-ins
        new Way("base@1", to -> checkIn(ROOT, request(to)), ADMINISTRATOR),
        new Way("anna@1", to -> checkIn(ANNA, request(to)), BY_ANNA),
        new Way(
            "token@1",
            to -> checkIn(TOKEN, request(to)),
            LIMITED,
            VersionTrust.ofUser(TOKEN.name())),
        new Way("token@2", to -> checkIn(ROOT, request(to)), ADMINISTRATOR, UNKNOWN),
        new Way("claimed@1", to -> checkIn(ANNA, request(to).trust(ADMINISTRATOR)), BY_ANNA),
        new Way(
            "derived@1",
            to -> checkIn(ROOT, request(to).derivedFrom(ref("anna@1"))),
            BY_ANNA,
            UNKNOWN),
        new Way("overlay@1", to -> checkIn(ROOT, overlay(to).backing(ref("anna@1"))), BY_ANNA),
        new Way(
            "upload@1",
            to -> checkIn(ROOT, request(to).trust(CLOUD).notes(List.of(CloudNotes.upload("1")))),
            CLOUD),
        new Way("backup@1", this::backUp, BACKUP),
        // Live images
        new Way("booted@1", to -> commit(to, "base@1", "guest"), GUEST),
        new Way("restored@1", to -> commit(to, "backup@1", "guest"), GUEST),
        new Way("mounted@1", to -> commit(to, "base@1", "edit", "edit"), ADMINISTRATOR, GUEST),
        new Way("mounted-booted@1", to -> commit(to, "base@1", "edit", "guest"), GUEST),
        new Way("booted-mounted@1", to -> commit(to, "base@1", "guest", "edit"), GUEST),
        // Edits, patches and rebases
        new Way("edited@1", to -> edit(ROOT, to, "base@1"), ADMINISTRATOR),
        new Way("child@1", to -> edit(ANNA, to, "base@1"), BY_ANNA),
        new Way("patched@1", to -> edit(ROOT, to, "child@1"), BY_ANNA),
        new Way("shared@1", to -> edit(BOB, to, "child@1"), OTHERS),
        new Way("edited-guest@1", to -> edit(ROOT, to, "booted@1"), GUEST),
        new Way("rebased@1", to -> edit(ROOT, to, "edited@1", "base@1", "base@1"), ADMINISTRATOR),
        new Way(
            "old-base@1",
            to -> edit(ROOT, to, "edited@1", "anna@1", "base@1"),
            BY_ANNA,
            ADMINISTRATOR),
        new Way("new-base@1", to -> edit(ROOT, to, "edited@1", "base@1", "upload@1"), CLOUD),
        // Changing hands
        new Way(
            "renamed@1",
            to -> {
              checkIn(ANNA, request("former"));
              host("rename former " + to);
            },
            BY_ANNA),
        new Way("anna@1", to -> host("access " + to + " --owner root"), BY_ANNA),
        new Way("booted@1", to -> host("remove " + to + "@1", "undelete " + to + "@1"), GUEST),
        new Way("pushed@1", to -> roundTrip("base", to), ADMINISTRATOR, UNKNOWN),
        new Way("pushed-anna@1", to -> roundTrip("child", to), OTHERS, UNKNOWN),
        new Way("pushed-backup@1", to -> roundTrip("backup", to), BACKUP, UNKNOWN));
  }

  /** {@code own} is the trust of a file that the user checks in. */
  private List<Way> ofTheUser(VersionTrust own) {
    List<Way> ways =
        new ArrayList<>(
            List.of(
                new Way("file@1", to -> user("checkin ~/disk " + to), own),
                new Way("kept@1", to -> user("checkin ~/disk --keep-file " + to), own),
                new Way(
                    "own-derived@1",
                    to -> user("checkin ~/disk --derived-from booted " + to),
                    GUEST),
                new Way("own-derived@2", to -> user("checkin ~/disk " + to), own),
                new Way("own-push@1", to -> user("--store ~/own push base $STORE --as " + to), own),
                new Way(
                    "own-backup@1",
                    to -> user("--store ~/own push backup $STORE --as " + to),
                    BACKUP)));
    if (Privilege.MOUNT.isAvailable()) { // even with --no-mount, an edit needs FUSE
      Function<String, Action> edit =
          base ->
              to -> user("edit %s --as %s --no-mount -- sh ~/write {} %s".formatted(base, to, to));
      ways.add(new Way("own-edit@1", edit.apply("base"), own));
      ways.add(new Way("own-patch@1", edit.apply("anna"), BY_ANNA.and(own)));
      ways.add(new Way("own-guest@1", edit.apply("booted"), GUEST));
    }
    return ways;
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "ENCRYPTED", "CLUSTER", "ADMINISTRATOR", "OWNER", "WRITE_TOKEN"})
  void eachWayRecordsItsTrust(Setting setting) throws Exception {
    VersionTrust own =
        switch (setting) {
          case OWNER -> VersionTrust.ofUser("builder");
          case WRITE_TOKEN -> LIMITED;
          default -> ADMINISTRATOR;
        };
    try (Deployment _ = start(setting)) {
      List<Way> ways = Stream.concat(onTheHost().stream(), ofTheUser(own).stream()).toList();
      run(ways);
      host("rebuild catalog");
      check(ways, Way::trust);

      assertThat(user("show base")).doesNotContain("untrusted");
      assertThat(user("show anna")).containsPattern("untrusted +it comes from the user anna.test");
      assertThat(user("--json show file").replace(" ", ""))
          .contains("\"trusted\":" + !own.equals(LIMITED));
      assertThat(user("--json show backup")).contains("it comes from a VM backup");
      try (LocalServices anna = LocalServices.of(deployment.open());
          LocalServices asAnna = anna.forUser(ANNA)) {
        assertThat(asAnna.distrust(ref("patched@1"))).isNull();
        assertThat(asAnna.distrust(ref("shared@1"))).isEqualTo("it comes from other users");
      }
    }
  }

  @Test
  void theLogDecidesForVersionsOfOlderReleases() throws Exception {
    try (Deployment _ = start(Setting.PLAIN)) {
      run(onTheHost());
      removeTrustFromRecords(home.resolve("store"));
      check(onTheHost(), Way::fromLog);

      host("remove base@1 --purge", "remove pushed@1 --purge", "gc", "gc");
      check(
          onTheHost().stream().filter(way -> !way.version().matches("(base|pushed)@1")).toList(),
          Way::fromLog);
    }
  }

  @Test
  void aLongAncestryIsDecidedOnce() throws Exception {
    try (Deployment _ = start(Setting.PLAIN)) {
      List<Way> ways = new ArrayList<>();
      ways.add(new Way("web@1", to -> checkIn(ROOT, request(to)), ADMINISTRATOR));
      for (int i = 2; i <= 20; i++) {
        Principal user = i == 10 ? ANNA : ROOT;
        ways.add(new Way("web@" + i, to -> edit(user, to, to), i < 10 ? ADMINISTRATOR : BY_ANNA));
      }
      run(ways.subList(0, 1));
      host("access web --grant anna.test:write");
      run(ways.subList(1, ways.size()));
      removeTrustFromRecords(home.resolve("store"));
      assertThat(recordsReadFor("web", 20)).isGreaterThan(40);
      assertThat(recordsReadFor("web", 20)).isEqualTo(1);
      assertThat(recordsReadFor("web", 9)).isEqualTo(1);
      check(ways, Way::trust);
    }
  }

  @Test
  void aLentTokenDoesNotTrustItsAccount() throws Exception {
    var lent = new Principal(ANNA.name(), Set.of(), false, new AtMost(AccessRight.READ, Set.of()));
    try (Deployment _ = start(Setting.PLAIN)) {
      run(onTheHost().subList(0, 2));
      try (LocalServices opened = LocalServices.of(deployment.open());
          LocalServices library = opened.forUser(lent)) {
        assertThat(library.distrust(ref("base@1"))).isNull();
        assertThat(library.distrust(ref("anna@1"))).contains(ANNA.name());
        assertThat(library.transfer().offer(ref("anna@1")).version().trust()).isEqualTo(OTHERS);
      }
    }
  }

  @Test
  void aClientsCloneGainsNoTrustFromAnImageThatTakesTheNameOfItsBase() throws Exception {
    try (Deployment _ = start(Setting.PLAIN)) {
      run(onTheHost().subList(0, 2));
      try (Library client = client();
          LiveImages images = new LiveImages(client)) {
        images.create("vm", ref("anna@1"), null, null);
      }
      host("rename anna former", "rename base anna");
      try (Library client = client();
          LiveImages images = new LiveImages(client)) {
        images.beginEdit("vm");
        assertThat(images.distrust("vm")).isNotNull();
      }
    }
  }

  private Library client() throws IOException {
    return ClientClones.of(LocalServices.of(deployment.open()), home.resolve("client"), _ -> {});
  }

  /** How many records a new process reads to decide the trust of a version. */
  private int recordsReadFor(String image, int number) throws IOException {
    try (Workspace workspace = new Workspace(home.resolve("store"))) {
      Catalog catalog = workspace.catalog();
      AtomicInteger reads = new AtomicInteger();
      InvocationHandler counting =
          (_, method, arguments) -> {
            reads.addAndGet(method.getName().equals("record") ? 1 : 0);
            return method.invoke(catalog, arguments);
          };
      new RecordedTrust(workspace, Operations.proxy(Catalog.class, counting))
          .of(new VersionId(Objects.requireNonNull(catalog.image(image)).id(), number));
      return reads.get();
    }
  }

  private Deployment start(Setting setting) throws IOException {
    Files.writeString(home.resolve("write"), "echo $2 | dd of=$1 conv=notrunc status=none");
    deployment = new Deployment(home);
    deployment.start(setting);
    host("config access.default read");
    Run.good(home, "--store", home + "/own", "init");
    Run.good(home, "--store", home + "/own", "config", "accept.decrypted", "on");
    return deployment;
  }

  private void run(List<Way> ways) throws Exception {
    for (Way way : ways) {
      Files.write(home.resolve("disk"), noise());
      try (LocalServices opened = LocalServices.of(deployment.open())) {
        store = opened;
        way.action().add(ref(way.version()).name());
      }
    }
  }

  private void check(List<Way> ways, Function<Way, VersionTrust> expected) throws IOException {
    List<String> actual = new ArrayList<>();
    List<String> wanted = new ArrayList<>();
    try (Library library = deployment.open()) {
      for (Way way : ways) {
        actual.add(way.version() + " " + library.show(ref(way.version())).trust());
        wanted.add(way.version() + " " + expected.apply(way));
      }
    }
    assertThat(actual).containsExactlyElementsOf(wanted);
  }

  private static void removeTrustFromRecords(Path directory) throws IOException {
    List<RecordLog.Payload> older = new ArrayList<>();
    try (Workspace workspace = new Workspace(directory)) {
      for (long number = 1; number <= workspace.records().last(); number++) {
        VersionRecord r = VersionRecordCodec.decode(workspace.records().read(number));
        byte[] payload =
            VersionRecordCodec.encode(
                new VersionRecord(
                    r.change(),
                    r.leftOut(),
                    r.notes(),
                    r.droppedBytes(),
                    r.dropped(),
                    r.author(),
                    r.keepsFile(),
                    null,
                    TaggedFields.NONE));
        older.add(new RecordLog.Payload(payload, VersionRecordCodec.version(payload)));
      }
    }
    FileTrees.delete(directory.resolve("records"));
    Files.createDirectory(directory.resolve("records"));
    Files.delete(directory.resolve("catalog.db"));
    try (Workspace workspace = new Workspace(directory)) {
      workspace.store().commit(null, records -> records.appendAll(older));
    }
  }

  private byte[] noise() {
    byte[] bytes = new byte[1 << 16];
    random.nextBytes(bytes);
    return bytes;
  }

  private static ImageReference ref(String version) throws IOException {
    return ImageReference.parse(version);
  }

  private CheckInRequest.Builder request(String image) {
    return CheckInRequest.builder(image).file(home.resolve("disk"));
  }

  private CheckInRequest.Builder overlay(String image) throws IOException {
    DiskScript.run(home, "qemu-img create -q -f qcow2 -F raw -b disk overlay");
    return request(image).file(home.resolve("overlay"));
  }

  private void checkIn(Principal user, CheckInRequest.Builder request) throws IOException {
    try (LocalServices library = store.forUser(user)) {
      library.checkIn(request.build(), Progress.none());
    }
  }

  private void backUp(String image) throws IOException {
    var disk = new GivenMachine.Disk(new MemorySource("vda", noise()), 0, null);
    var machine =
        new GivenMachine(List.of(disk), List.of(new Attachment("domain.xml", noise())), null);
    try (LocalServices library = store.forUser(ROOT)) {
      String message = new BackupDescription("vm", Consistency.OFF, false, "").message();
      library.checkIn(
          machine, CheckInRequest.builder(image).message(message).build(), Progress.none());
    }
  }

  /** Commits a clone that the writers have written, each as a process of its own. */
  private void commit(String image, String base, String... writers) throws IOException {
    try (LocalServices library = store.forUser(ROOT);
        LiveImages images = new LiveImages(library)) {
      images.create(image, ref(base), null, null);
      for (String writer : writers) {
        try (LiveImages other = new LiveImages(library)) {
          if (writer.equals("edit")) {
            other.beginEdit(image);
          }
          write(other, image);
        }
      }
      String distrust = images.distrust(image);
      images.commit(image, image, null, Progress.none());
      assertThat(distrust).isEqualTo(library.distrust(ref(image)));
    }
  }

  /** Does what an edit does, or a rebase if the old and the new base are given. */
  private void edit(Principal user, String image, String input, String... bases)
      throws IOException {
    try (LocalServices library = store.forUser(user);
        LiveImages images = new LiveImages(library);
        var live = images.createTemporary("edit-" + image, ref(input), null)) {
      ImageReference parent = bases.length == 0 ? null : ref(bases[1]);
      if (parent != null) {
        images.beginEdit(live.name(), ref(bases[0]), parent);
      }
      write(images, live.name());
      String distrust = images.distrust(live.name());
      images.commit(live.name(), new CommitRequest(image, null, parent, false), Progress.none());
      assertThat(distrust == null).isEqualTo(library.distrust(ref(image)) == null);
    }
  }

  private void write(LiveImages images, String live) throws IOException {
    try (WritableDisk disk = images.openForServer(live)) {
      disk.write(0, noise(), 0, 4096);
    }
  }

  private void roundTrip(String from, String to) {
    host("push " + from + " ~/own", "pull " + from + " ~/own --as " + to);
  }

  private void host(String... commands) {
    Stream.of(commands).forEach(deployment::prepare);
  }

  private String user(String command) throws Exception {
    Run run = deployment.run(command);
    assertThat(run.status()).as(run.err()).isZero();
    return run.text();
  }
}
