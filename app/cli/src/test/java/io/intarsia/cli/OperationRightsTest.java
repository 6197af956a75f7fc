package io.intarsia.cli;

import static io.intarsia.cli.OperationRightsTest.Role.ADMINISTRATOR;
import static io.intarsia.cli.OperationRightsTest.Role.OWNER;
import static io.intarsia.cli.OperationRightsTest.Role.READER;
import static io.intarsia.cli.OperationRightsTest.Role.STRANGER;
import static io.intarsia.cli.OperationRightsTest.Role.WRITER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.PackageCondition;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.transfer.SentVersion;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveStates;
import io.intarsia.live.TemporaryImage;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.KeyException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every public operation as each kind of user: through the socket of a server and by token over the
 * network where it offers that, because there other users come from, else in this process. An
 * operation without a line in {@link #LINES} fails the test.
 *
 * <p>Every operation runs as every role, over both transports.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("variants")
class OperationRightsTest {
  /** What a user is to the image 'secret'. Each may do what those before may. */
  enum Role {
    STRANGER,
    READER,
    WRITER,
    OWNER,
    ADMINISTRATOR;

    Principal principal() {
      return new Principal(
          name().toLowerCase(Locale.ROOT) + ".test", Set.of(), this == ADMINISTRATOR);
    }
  }

  /** What those meet who may not do something. */
  private enum Barrier {
    /** They are told which right they need; strangers, that there is no such image. */
    RIGHT,
    /** They are told that there is no such thing. */
    ABSENCE,
    /** They are told that it is for administrators. */
    OFFICE,
    /** They get an answer in which the image is not. */
    SILENCE
  }

  /** A user at work. */
  private record User(Library library, LiveService live, AccountService accounts) {
    LiveImages images() {
      return (LiveImages) live;
    }
  }

  @FunctionalInterface
  private interface Action {
    @Nullable Object run(User user) throws IOException;
  }

  /** The same without a result. */
  @FunctionalInterface
  private interface Deed {
    void run(User user) throws IOException;
  }

  /**
   * An expectation.
   *
   * @param operation as {@link #key} writes it
   * @param least the first role that may
   */
  private record Line(String operation, Role least, Barrier barrier, Action action) {}

  private static final List<Line> LINES = new ArrayList<>();
  private static final Progress SILENT = Progress.none();
  private static final ImageReference SECRET = new ImageReference("secret", 1);
  private static final ImageReference OPEN = new ImageReference("open", 1);
  private static final byte[] BLOCK = new byte[4096];

  @TempDir static Path home;

  private Library administrator;
  private LibraryServer server;
  private volatile Principal caller = ADMINISTRATOR.principal();
  private int made;

  private static void of(Role least, Barrier barrier, String operation, Action action) {
    LINES.add(new Line(operation, least, barrier, action));
  }

  private static void of(Role least, String operation, Deed deed) {
    of(
        least,
        least == ADMINISTRATOR ? Barrier.OFFICE : Barrier.RIGHT,
        operation,
        user -> {
          deed.run(user);
          return null;
        });
  }

  private static void lists(String operation, Action action) {
    of(READER, Barrier.SILENCE, operation, action);
  }

  private void readingLines() {
    of(STRANGER, "Library.directory()", user -> {});
    of(STRANGER, "Library.chunkSize()", user -> user.library.chunkSize());
    of(STRANGER, "Library.damages()", user -> user.library.damages());
    of(STRANGER, "Library.close()", user -> {});
    lists("Library.list()", user -> user.library.list());
    lists("Library.removed(String)", user -> user.library.removed(null));
    lists("Library.log(String,Instant)", user -> user.library.log(null, null));
    lists("Library.provenance(ImageReference)", user -> user.library.provenance(OPEN));
    lists("Library.show(ImageReference)", user -> user.library.show(OPEN));
    lists("Library.versions(String)", user -> user.library.versions("open"));
    lists(
        "Library.search(SearchQuery,SearchVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          byte[] all = {'*'};
          user.library.search(new SearchQuery(all, null, null, true), hits::add);
          return hits;
        });
    lists(
        "Library.searchPackages(PackageQuery,PackageVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          List<PackageCondition> dash = List.of(PackageCondition.parse("dash"));
          user.library.searchPackages(
              new PackageQuery(dash, null, true), (image, _) -> hits.add(image));
          return hits;
        });
    lists(
        "Library.search(SearchQuery,SearchVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          user.library.search(word(), hits::add);
          return hits;
        });
    lists(
        "Library.searchPaths(SearchQuery,PathRanking,int)",
        user -> user.library.searchPaths(word(), _ -> 0, 1000));
    lists(
        "Library.searchVersions(String)",
        user -> user.library.searchVersions(administrator.show(SECRET).summary().id()));
    lists(
        "Library.withUnreadText(SearchQuery)",
        user -> {
          newVersion();
          return user.library.withUnreadText(word());
        });
    lists(
        "Coverage.ofImages(String,boolean)",
        user -> {
          byte[] luks = newBlock();
          System.arraycopy(HexFormat.of().parseHex("4c554b53babe"), 0, luks, 0, 6);
          administrator.checkIn(request(Files.write(home.resolve("luks"), luks), "secret"), SILENT);
          return Coverage.of(user.library).ofImages(null, true);
        });
    of(
        READER,
        "Coverage.ofVersion(ImageReference)",
        user -> Coverage.of(user.library).ofVersion(SECRET));
    of(
        READER,
        "Coverage.ofPath(PathReference)",
        user -> Coverage.of(user.library).ofPath(path("secret:/word")));
    lists("Library.similarity(List,boolean)", user -> user.library.similarity(List.of(), false));
    lists("Library.ancestors(ImageReference)", user -> user.library.ancestors(OPEN));
    lists(
        "Library.outdated()",
        user -> {
          administrator.setDefault("secret", newVersion());
          List<?> outdated = user.library.outdated();
          administrator.setDefault("secret", 1);
          return outdated;
        });
    of(STRANGER, "Library.transfer()", user -> {});
    of(READER, "Library.versions(String)", user -> user.library.versions("secret"));
    of(READER, "Library.image(String)", user -> user.library.image("secret"));
    of(READER, "Library.removed(String)", user -> user.library.removed("secret"));
    of(READER, "Library.log(String,Instant)", user -> user.library.log("secret", null));
    of(READER, "Library.show(ImageReference)", user -> user.library.show(SECRET));
    of(
        READER,
        Barrier.ABSENCE,
        "Library.show(ImageReference)",
        user -> user.library.show(new ImageReference(id(), null)));
    of(
        READER,
        "Library.similarity(List,boolean)",
        user -> user.library.similarity(List.of(SECRET), false));
    of(
        READER,
        "RecoveryService.verify(ImageReference,Progress)",
        user -> RecoveryService.of(user.library).verify(SECRET, SILENT));
    of(READER, "Library.software(ImageReference)", user -> user.library.software(SECRET));
    of(READER, "Library.provenance(ImageReference)", user -> user.library.provenance(SECRET));
    of(
        READER,
        "Library.digest(ImageReference,int,Progress)",
        user -> user.library.digest(SECRET, 0, SILENT));
    of(
        READER,
        "Library.search(SearchQuery,SearchVisitor)",
        user -> user.library.search(new SearchQuery(null, null, "secret", true), hit -> {}));
    of(
        READER,
        "Library.compare(ImageReference,ImageReference)",
        user -> user.library.compare(OPEN, SECRET));
    of(
        READER,
        "Library.compare(PathReference,PathReference)",
        user -> user.library.compare(path("open:/"), path("secret:/")));
    of(READER, "Library.ancestors(ImageReference)", user -> user.library.ancestors(SECRET));
    of(READER, "Library.derived(String)", user -> user.library.derived("secret"));
    of(
        READER,
        "Library.patch(ImageReference,ImageReference,PatchVisitor)",
        user -> user.library.patch(OPEN, SECRET, patch -> {}));
    of(
        READER,
        "Library.patch(PathReference,PathReference,PatchVisitor)",
        user -> user.library.patch(path("open:/"), path("secret:/"), patch -> {}));
    of(
        READER,
        "Library.scan(List,ContentScanner,Path,ScanVisitor,Progress)",
        user ->
            user.library.scan(
                List.of(SECRET), new Blind(), newDirectory(), (file, finding) -> {}, SILENT));
    of(
        READER,
        "Library.ls(PathReference,boolean,FileVisitor)",
        user -> user.library.ls(path("secret:/"), true, file -> {}));
    of(
        READER,
        "Library.cat(PathReference,OutputStream)",
        user -> user.library.cat(path("secret:/word"), OutputStream.nullOutputStream()));
    of(READER, "Library.expand(PathReference)", user -> user.library.expand(path("secret:/w*")));
    of(
        READER,
        "Library.extract(PathReference,Path,Progress)",
        user -> user.library.extract(path("secret:/word"), newDirectory(), SILENT));
    of(
        READER,
        "Library.sendTree(PathReference,OutputStream,Progress)",
        user ->
            user.library.sendTree(path("secret:/word"), OutputStream.nullOutputStream(), SILENT));
    of(
        READER,
        "Library.extractTar(List,OutputStream,Progress)",
        user ->
            user.library.extractTar(
                List.of(path("secret:/word")), OutputStream.nullOutputStream(), SILENT));
  }

  private void diskLines() {
    of(
        READER,
        "Library.checkOut(CheckOutRequest,OutputStream,Progress)",
        user ->
            user.library.checkOut(
                new CheckOutRequest(SECRET, null, "raw", null, false),
                OutputStream.nullOutputStream(),
                SILENT));
    of(
        READER,
        "Library.deploy(DeployRequest,Progress)",
        user ->
            user.library.deploy(
                new DeployRequest(SECRET, newDirectory().resolve("disk"), null, null), SILENT));
    of(
        READER,
        "Library.openDisk(ImageReference,int)",
        user -> user.library.openDisk(SECRET, 0).close());
    of(READER, "Library.openDisk(String,int)", user -> user.library.openDisk(id(), 0).close());
    of(READER, "Library.openFile(ImageReference)", user -> user.library.openFile(SECRET).close());
    of(
        READER,
        "Library.openTrees()",
        user -> {
          try (OpenTrees trees = user.library.openTrees()) {
            trees.version(SECRET);
          }
        });
    of(
        WRITER,
        "Library.checkIn(CheckInRequest,Progress)",
        user -> user.library.checkIn(request(newFile(), "secret"), SILENT));
    of(
        WRITER,
        "Library.checkIn(GivenImage,CheckInRequest,Progress)",
        user ->
            user.library.checkIn(
                GivenImage.ofStream(new ByteArrayInputStream(newBlock())),
                request(null, "secret"),
                SILENT));
    of(
        WRITER,
        "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
        user -> user.library.checkIn(changed(null), request(null, "secret"), SILENT));
    of(
        READER,
        "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
        user -> user.library.checkIn(changed(id()), request(null, "own" + ++made), SILENT));
    of(
        WRITER,
        "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
        user -> user.library.checkIn(machine(null), request(null, "secret"), SILENT));
    of(
        READER,
        "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
        user -> user.library.checkIn(machine(id()), request(null, "own" + ++made), SILENT));
  }

  private void backupLines() {
    BackupAttempt attempt =
        new BackupAttempt("vm", "00000000-0000-0000-0000-000000000001", "host", "secret", 1, null);
    of(STRANGER, "Library.backups()", user -> {});
    of(STRANGER, "BackupRecords.storeId()", user -> user.library.backups().storeId());
    of(STRANGER, "BackupRecords.locationId()", user -> user.library.backups().locationId());
    of(STRANGER, "BackupRecords.isEncrypted()", user -> user.library.backups().isEncrypted());
    of(
        WRITER,
        "BackupRecords.report(BackupAttempt)",
        user -> user.library.backups().report(attempt));
    of(
        STRANGER,
        "Library.reportScan(String,List)",
        user -> user.library.reportScan("", List.of(ScanOutcome.of(SECRET, true, List.of()))));
    lists(
        "BackupRecords.list()",
        user -> {
          administrator.backups().report(attempt);
          return user.library.backups().list();
        });
    BackupCheck check =
        new BackupCheck(
            BackupCheck.Kind.BOOTED, 1, Instant.now(), BackupCheck.Outcome.FAILED, "", null);
    of(
        STRANGER,
        "BackupRecords.record(String,BackupCheck)",
        user -> user.library.backups().record("secret", check));
    Instant now = Instant.now();
    NightlyStep step =
        new NightlyStep("backup secret", null, null, NightlyStep.Outcome.OK, 0, "", "secret@1");
    NightlyRun run =
        new NightlyRun(
            "1", "host", "", now, now, NightlyRun.State.SUCCEEDED, null, List.of(), List.of(step));
    of(
        STRANGER,
        "BackupRecords.recordRun(NightlyRun)",
        user -> user.library.backups().recordRun(run));
    of(STRANGER, "BackupRecords.latestRuns()", user -> user.library.backups().latestRuns());
    of(STRANGER, "BackupRecords.mirrors()", user -> user.library.backups().mirrors());
    of(STRANGER, "BackupRecords.runsOn(String)", user -> user.library.backups().runsOn("host"));
    of(
        OWNER,
        "BackupRecords.forget(String)",
        user -> {
          administrator.backups().report(attempt);
          user.library.backups().forget("vm");
        });
  }

  private void cacheLines() {
    OutputStream nowhere = OutputStream.nullOutputStream();
    of(STRANGER, "Library.contents()", user -> {});
    lists(
        "Library.fillCache(CacheRequest,Progress)",
        user -> user.library.fillCache(new CacheRequest(newDirectory(), 1 << 20), SILENT));
    lists(
        "Contents.popular(long,OutputStream,Progress)",
        user -> {
          ByteArrayOutputStream list = new ByteArrayOutputStream();
          user.library.contents().popular(1 << 20, list, SILENT);
          String word =
              HexFormat.of()
                  .formatHex(
                      Fingerprint.ofChunk("secret".getBytes(StandardCharsets.UTF_8), 0, 6)
                          .toBytes());
          return HexFormat.of().formatHex(list.toByteArray()).contains(word)
              ? "the secret word"
              : "";
        });
    lists(
        "Contents.near(InputStream,Progress)",
        user -> user.library.contents().near(InputStream.nullInputStream(), SILENT));
    of(
        READER,
        Barrier.ABSENCE,
        "Contents.map(String,int,OutputStream)",
        user -> {
          user.library.contents().map(id(), 0, nowhere);
          return null;
        });
    of(
        READER,
        Barrier.ABSENCE,
        "Contents.send(String,InputStream,OutputStream)",
        user -> {
          user.library.contents().send(id(), InputStream.nullInputStream(), nowhere);
          return null;
        });
  }

  private void transferLines() {
    lists("Transfer.images()", user -> user.library.transfer().images());
    lists(
        "Transfer.known(List)",
        user -> user.library.transfer().known(List.of(id())).isEmpty() ? "" : "the secret id");
    of(READER, "Transfer.offer(ImageReference)", user -> user.library.transfer().offer(SECRET));
    ofTransfer(
        "Transfer.needed(String,List,OutputStream)",
        (transfer, id) -> transfer.needed(id, List.of(), OutputStream.nullOutputStream()));
    ofTransfer(
        "Transfer.send(String,List,InputStream,OutputStream)",
        (transfer, id) -> transfer.send(id, List.of(), nothing(), OutputStream.nullOutputStream()));
    ofTransfer(
        "Transfer.missing(List,InputStream)",
        (transfer, id) -> transfer.missing(List.of(id), nothing()));
    ofTransfer(
        "Transfer.put(List,InputStream)", (transfer, id) -> transfer.put(List.of(id), nothing()));
    of(
        WRITER,
        "Transfer.finish(SentVersion,List,String,Progress)",
        user -> {
          SentVersion sent = administrator.transfer().offer(SECRET).version();
          user.library.transfer().finish(sent, List.of(sent.id()), "secret", SILENT);
        });
    of(
        ADMINISTRATOR,
        "Transfer.adopt(MirroredImage,boolean)",
        user -> user.library.transfer().adopt(administrator.transfer().images().getFirst(), false));
  }

  @FunctionalInterface
  private interface TransferCall {
    void run(Transfer transfer, String id) throws IOException;
  }

  /** Calls that name a version by its id. */
  private void ofTransfer(String operation, TransferCall call) {
    of(
        READER,
        Barrier.ABSENCE,
        operation,
        user -> {
          call.run(user.library.transfer(), id());
          return null;
        });
  }

  /** No groups, no parcels. */
  private static InputStream nothing() {
    return new ByteArrayInputStream(new byte[1]);
  }

  private void changingLines() {
    of(WRITER, "Library.setDefault(String,int)", user -> user.library.setDefault("secret", 1));
    of(
        WRITER,
        "Library.unsetDefault(String)",
        user -> {
          user.library.unsetDefault("secret");
          administrator.setDefault("secret", 1);
        });
    of(
        OWNER,
        "Library.rename(String,String)",
        user -> {
          user.library.rename("secret", "renamed");
          administrator.rename("renamed", "secret");
        });
    of(
        OWNER,
        "RecoveryService.undelete(ImageReference,Progress)",
        user -> {
          ImageReference removed = new ImageReference("secret", newVersion());
          administrator.remove(removed, false);
          RecoveryService.of(user.library).undelete(removed, SILENT);
        });
    of(
        OWNER,
        "RecoveryService.setProtected(ImageReference,boolean)",
        user -> {
          RecoveryService.of(user.library).setProtected(SECRET, true);
          RecoveryService.of(user.library).setProtected(SECRET, false);
        });
    of(OWNER, "PublishService.publish(Request,Progress)", user -> publish(user.library));
    of(
        OWNER,
        "PublishService.unpublish(ImageReference,String)",
        user -> {
          publish(administrator);
          PublishService.of(user.library).unpublish(SECRET, null);
        });
    of(
        READER,
        Barrier.SILENCE,
        "PublishService.list()",
        user -> {
          publish(administrator);
          return PublishService.of(user.library).list();
        });
    of(
        ADMINISTRATOR,
        "PublishService.setEnabled(boolean)",
        user -> PublishService.of(user.library).setEnabled(true));
    of(
        OWNER,
        "RecoveryService.purge(String,List)",
        user -> RecoveryService.of(user.library).purge("secret", List.of()));
    of(
        OWNER,
        "Library.remove(ImageReference,boolean)",
        user -> user.library.remove(new ImageReference("secret", newVersion()), false));
    of(
        OWNER,
        "RecoveryService.removeWithGrace(ImageReference)",
        user ->
            RecoveryService.of(user.library)
                .removeWithGrace(new ImageReference("secret", newVersion())));
    of(
        OWNER,
        "Library.removeAllButLast(String,int,boolean)",
        user -> user.library.removeAllButLast("secret", 1, true));
    of(
        OWNER,
        "Library.removeAllBut(String,Retention,boolean)",
        user -> user.library.removeAllBut("secret", new Retention(1, 0, 0, 0), true));
    of(
        OWNER,
        "Library.gcWithout(String,List,Progress)",
        user -> user.library.gcWithout("secret", List.of(1), SILENT));
    of(
        WRITER,
        "Library.setLocked(String,boolean)",
        user -> {
          user.library.setLocked("secret", true);
          user.library.setLocked("secret", false);
        });
    of(
        WRITER,
        "Library.lock(String,String,boolean)",
        user -> {
          user.library.lock("secret", "a reason", true);
          administrator.setLocked("secret", false);
        });
    of(
        OWNER,
        "Library.changeAccess(String,List)",
        user ->
            user.library.changeAccess(
                "secret", List.of(new AccessGrant("somebody", AccessRight.READ))));
    of(
        OWNER,
        "Library.setOwner(String,String)",
        user -> user.library.setOwner("secret", "owner.test"));
    of(
        WRITER,
        "Library.describe(String,String)",
        user -> user.library.describe("secret", "a text"));
    of(
        WRITER,
        "Library.label(String,List)",
        user -> user.library.label("secret", List.of(new ImageLabel("key", "value"))));
    of(
        WRITER,
        "Library.reindex(ImageReference,Progress)",
        user -> user.library.reindex(SECRET, SILENT));
  }

  private void storeLines() {
    of(STRANGER, "Library.gcIfDue(Progress)", user -> user.library.gcIfDue(SILENT));
    of(
        ADMINISTRATOR,
        "Library.indexText(long,Progress)",
        user -> user.library.indexText(1 << 20, SILENT));
    of(ADMINISTRATOR, "Library.stats()", user -> user.library.stats());
    of(
        ADMINISTRATOR,
        "SpaceService.measure(Progress)",
        user -> SpaceService.of(user.library).measure(SILENT));
    of(
        ADMINISTRATOR,
        Barrier.SILENCE,
        "SpaceService.estimate()",
        user -> SpaceService.of(user.library).estimate());
    of(ADMINISTRATOR, "Library.gc(boolean,Progress)", user -> user.library.gc(true, SILENT));
    of(
        ADMINISTRATOR,
        "Library.optimize(List,boolean,Progress)",
        user -> user.library.optimize(List.of(), true, SILENT));
    of(
        ADMINISTRATOR,
        "Library.verify(VerifyRequest,Progress)",
        user -> user.library.verify(new VerifyRequest(0, false), SILENT));
    of(
        ADMINISTRATOR,
        "Library.verify(boolean,double,Progress)",
        user -> user.library.verify(true, 0, SILENT));
    of(ADMINISTRATOR, "Library.settings()", user -> user.library.settings());
    of(
        ADMINISTRATOR,
        "Library.changeSettings(UnaryOperator)",
        user -> user.library.changeSettings(settings -> settings));
    of(
        ADMINISTRATOR,
        "Library.repair(List,KeySource,Progress)",
        user -> user.library.repair(List.of(), KeySource.NONE, SILENT));
    of(ADMINISTRATOR, "Library.heal(Progress)", user -> user.library.heal(SILENT));
    of(ADMINISTRATOR, "Library.rebuildIndex(Progress)", user -> user.library.rebuildIndex(SILENT));
    of(ADMINISTRATOR, "Library.rebuildCatalog()", user -> user.library.rebuildCatalog());
    of(
        ADMINISTRATOR,
        "RecoveryService.acceptLostRecords()",
        user -> RecoveryService.of(user.library).acceptLostRecords());
    ofKeys("Library.keys()", user -> user.library.keys());
    ofKeys("Library.addKey(Secret)", user -> user.library.addKey(Secret.of(new byte[] {'k'})));
    ofKeys("Library.removeKey(int)", user -> user.library.removeKey(1));
    ofKeys("Library.rotateKey()", user -> user.library.rotateKey());
    ofKeys("Library.reencrypt(Progress)", user -> user.library.reencrypt(SILENT));
  }

  /** The store is not encrypted: the message to administrators says that, and no more. */
  private static void ofKeys(String operation, Deed deed) {
    of(
        ADMINISTRATOR,
        operation,
        user -> {
          try {
            deed.run(user);
          } catch (KeyException e) {
            assertThat(e).hasMessageContaining("not encrypted");
          }
        });
  }

  /** A live image is its owner's alone. */
  private void liveLines() {
    of(OWNER, Barrier.SILENCE, "Library.liveRecords()", user -> user.library.liveRecords().list());
    of(OWNER, Barrier.SILENCE, "LiveImages.list()", user -> user.live.list());
    of(OWNER, Barrier.SILENCE, "LiveImages.listHere()", user -> user.images().listHere());
    of(OWNER, Barrier.ABSENCE, "LiveImages.find(String)", user -> user.live.find("machine"));
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.baseOf(String)",
        user -> user.images().baseOf("machine"));
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.openBase(String)",
        user -> {
          user.images().openBase("machine").close();
          return null;
        });
    of(
        READER,
        "LiveImages.create(String,ImageReference,Integer,Long)",
        user -> {
          String name = "live" + ++made;
          user.live.create(name, SECRET, null, null);
          user.live.discard(name);
        });
    of(
        STRANGER,
        "LiveImages.createEmpty(String,long)",
        user -> user.live.createEmpty("live" + ++made, 4096));
    of(
        READER,
        "LiveImages.createTemporary(String,ImageReference,Integer,Long)",
        user -> user.images().createTemporary("temporary", SECRET, null, null).close());
    of(
        READER,
        "LiveImages.createTemporary(String,ImageReference,Long)",
        user -> {
          try (TemporaryImage temporary =
              user.images().createTemporary("temporary", SECRET, null)) {
            assertThat(temporary.name()).isNotEmpty();
          }
        });
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.open(String)",
        user -> {
          user.images().open("machine").close();
          return null;
        });
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.commit(String,CommitRequest,Progress)",
        user -> user.live.commit("machine", new CommitRequest(null, null, null, false), SILENT));
    of(
        WRITER,
        "LiveImages.commit(String,CommitRequest,Progress)",
        user ->
            user.live.commit(written(), new CommitRequest("secret", null, null, false), SILENT));
    of(
        WRITER,
        "LiveImages.commit(String,CommitRequest,Progress,Closeable)",
        user ->
            user.images()
                .commit(
                    written(), new CommitRequest("secret", null, null, false), SILENT, () -> {}));
    of(
        WRITER,
        "LiveImages.commit(String,String,String,Progress)",
        user -> user.images().commit(written(), "secret", null, SILENT));
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.resize(String,long)",
        user -> {
          user.live.resize("machine", user.live.find("machine").virtualBytes() + 1);
          return null;
        });
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.takeOver(String)",
        user -> takeOver(() -> user.live.takeOver("machine")));
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.takeOver(String,String)",
        user -> takeOver(() -> user.images().takeOver("machine", machineMark())));
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.discard(String)",
        user -> {
          user.live.discard("machine");
          makeMachine();
          return null;
        });
    of(
        OWNER,
        Barrier.ABSENCE,
        "LiveImages.discard(String,String)",
        user -> {
          user.images().discard("machine", machineMark());
          makeMachine();
          return null;
        });
    of(STRANGER, "LiveImages.commitOnClose(Consumer)", user -> {});
    of(STRANGER, "LiveImages.close()", user -> {});
  }

  /** Everybody has an account, and its own password and tokens. */
  private void accountLines() {
    of(STRANGER, "Accounts.accounts()", user -> user.accounts.accounts());
    of(ADMINISTRATOR, Barrier.SILENCE, "Accounts.accounts()", user -> user.accounts.accounts());
    of(
        ADMINISTRATOR,
        "Accounts.addAccount(Account,String)",
        user -> user.accounts.addAccount(new Account("new" + ++made, Set.of(), false), null));
    of(
        ADMINISTRATOR,
        "Accounts.changeAccount(Account)",
        user -> user.accounts.changeAccount(new Account("other.test", Set.of("web"), false)));
    of(
        ADMINISTRATOR,
        "Accounts.removeAccount(String)",
        user -> {
          user.accounts.removeAccount("other.test");
          addOther();
        });
    of(
        ADMINISTRATOR,
        "Accounts.setPassword(String,String,String)",
        user -> user.accounts.setPassword("other.test", null, "a longer one"));
    of(STRANGER, "Accounts.tokens()", user -> user.accounts.tokens());
    of(
        ADMINISTRATOR,
        "Accounts.createToken(TokenRequest)",
        user ->
            user.accounts.createToken(
                new TokenRequest("other.test", "", TokenRights.READ, Set.of(), null)));
    of(
        ADMINISTRATOR,
        Barrier.ABSENCE,
        "Accounts.revokeToken(String)",
        user -> {
          user.accounts.revokeToken(tokenOfOther());
          return null;
        });
    of(STRANGER, "Accounts.close()", user -> {});
  }

  /** The same library over the network, where a token says who comes. */
  private Library byToken(Role role) throws IOException {
    String name = role.principal().name();
    try (AccountService accounts = Accounts.of(administrator)) {
      accounts.addAccount(new Account(name, Set.of(), role == ADMINISTRATOR), null);
      String token =
          accounts
              .createToken(new TokenRequest(name, "", TokenRights.ALL, Set.of(), null))
              .secret();
      return RemoteLibrary.open(
          new ServerAccess(
              new ServerAddress(null, false, "127.0.0.1", server.port(), ""),
              token,
              null,
              false,
              null,
              null));
    }
  }

  private void addOther() throws IOException {
    try (AccountService accounts = Accounts.of(administrator)) {
      accounts.addAccount(new Account("other.test", Set.of(), false), null);
    }
  }

  private String tokenOfOther() throws IOException {
    try (AccountService accounts = Accounts.of(administrator)) {
      return accounts
          .createToken(new TokenRequest("other.test", "", TokenRights.ALL, Set.of(), null))
          .token()
          .id();
    }
  }

  /** A scanner that finds nothing. */
  private static final class Blind implements ContentScanner {
    @Override
    public String name() {
      return "blind";
    }

    @Override
    public String rules() {
      return "";
    }

    @Override
    public Map<Path, String> scan(List<Path> files) {
      return Map.of();
    }
  }

  /** Asks for the word that only a file of the image 'secret' has. */
  private static SearchQuery word() {
    return new SearchQuery(null, null, null, true, false, FileConditions.NONE, "secret");
  }

  private static PathReference path(String text) throws IOException {
    return PathReference.parse(text);
  }

  private Path newDirectory() throws IOException {
    return Files.createDirectory(home.resolve("directory" + ++made));
  }

  /** Bytes that the store does not have. */
  private byte[] newBlock() {
    byte[] block = BLOCK.clone();
    block[0] = (byte) ++made;
    block[1] = (byte) (made >> 8);
    return block;
  }

  private Path newFile() throws IOException {
    byte[] block = newBlock();
    return Files.write(home.resolve("file" + made), block);
  }

  private int newVersion() throws IOException {
    return administrator.checkIn(request(newFile(), "secret"), SILENT).version();
  }

  private String id() throws IOException {
    return administrator.show(SECRET).summary().id();
  }

  private static CheckInRequest request(@Nullable Path file, String name) {
    return new CheckInRequest(
        file, name, null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null, false, false);
  }

  /** A disk that may differ anywhere. */
  private ChangedDisk changed(@Nullable String base) {
    ByteSource disk = new MemorySource("disk", newBlock());
    ChangedRanges all =
        new ChangedRanges() {
          @Override
          public long nextChanged(long offset) {
            return offset;
          }

          @Override
          public long nextSame(long offset) {
            return disk.size();
          }
        };
    return new ChangedDisk(disk, base, 0, all);
  }

  /** Its disk has the size of the stored one, and a new first block. */
  private GivenMachine machine(@Nullable String base) {
    ByteSource disk = new MemorySource("disk", Arrays.copyOf(newBlock(), 1 << 20));
    RangeList first = new RangeList();
    first.add(0, BLOCK.length);
    GivenMachine.Changes changes =
        base == null ? null : new GivenMachine.Changes(0, ChangedRanges.of(first, disk.size()));
    return new GivenMachine(List.of(new GivenMachine.Disk(disk, 512, changes)), List.of(), base);
  }

  /** A live image of the caller with something to commit. */
  private String written() throws IOException {
    String name = "live" + ++made;
    try (Library library = Libraries.forUser(administrator, caller);
        LiveImages live = new LiveImages(library)) {
      live.createEmpty(name, BLOCK.length);
      try (WritableDisk disk = live.open(name)) {
        disk.write(0, newBlock(), 0, BLOCK.length);
        disk.flush();
      }
    }
    return name;
  }

  /** A store of one host refuses a take-over, after it has asked for the rights. */
  private static @Nullable Object takeOver(Closeable attempt) throws IOException {
    try {
      attempt.close();
    } catch (LibraryException e) {
      if (!String.valueOf(e.getMessage()).contains("already on this host")) {
        throw e;
      }
    }
    return null;
  }

  private static Object publish(Library library) throws IOException {
    return PublishService.of(library)
        .publish(new PublishService.Request(SECRET, false, 0, false), SILENT);
  }

  private String machineMark() throws IOException {
    return new LiveStates(administrator).find("machine").mark();
  }

  /** The live image of the owner. */
  private void makeMachine() throws IOException {
    try (Library library = Libraries.forUser(administrator, OWNER.principal());
        LiveImages live = new LiveImages(library)) {
      live.create("machine", SECRET, null, null);
    }
  }

  @BeforeAll
  void serve() throws Exception {
    administrator = Libraries.create(home.resolve("store"), 65536);
    try (Library owner = Libraries.forUser(administrator, OWNER.principal())) {
      owner.checkIn(request(image("secret"), "secret").withFileKept(), SILENT);
      owner.setDefault("secret", 1);
      owner.checkIn(request(image("open"), "open").withDerivedFrom(SECRET), SILENT);
      owner.changeAccess("open", List.of(new AccessGrant("@everybody", AccessRight.ADMIN)));
      owner.changeAccess(
          "secret",
          List.of(
              new AccessGrant("reader.test", AccessRight.READ),
              new AccessGrant("writer.test", AccessRight.WRITE)));
      owner.remove(new ImageReference("secret", newVersion()), false);
    }
    administrator.indexText(1 << 20, SILENT);
    makeMachine();
    addOther();
    try (AccountService accounts = Accounts.of(administrator)) {
      accounts.addAccount(new Account("somebody-secret", Set.of(), false), null);
    }
    server =
        LibraryServer.start(
            administrator,
            new ServerSettings(
                home.resolve("socket"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                null,
                null,
                List.of()),
            connection -> caller,
            message -> {},
            null);
    readingLines();
    diskLines();
    transferLines();
    cacheLines();
    backupLines();
    changingLines();
    storeLines();
    liveLines();
    accountLines();
  }

  private Path image(String word) throws Exception {
    Path tree = Files.createDirectories(home.resolve(word + "-tree"));
    Files.writeString(tree.resolve("word"), word);
    Path dpkg = Files.createDirectories(tree.resolve("var/lib/dpkg"));
    Files.writeString(dpkg.resolve("status"), "Package: dash\nVersion: 0.5.12-2\n");
    Path image = home.resolve(word + ".raw");
    ProcessBuilder builder =
        new ProcessBuilder("mke2fs", "-q", "-F", "-t", "ext2", "-d", tree + "", image + "", "1m");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    return image;
  }

  @AfterAll
  void end() throws IOException {
    server.close();
    administrator.close();
  }

  private static String key(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(
            Collectors.joining(
                ",",
                method.getDeclaringClass().getSimpleName() + "." + method.getName() + "(",
                ")"));
  }

  @Test
  void everyOperationHasALine() {
    Set<String> operations = new TreeSet<>();
    for (Class<?> service :
        List.of(
            Library.class,
            LiveImages.class,
            Accounts.class,
            Transfer.class,
            Contents.class,
            SpaceService.class,
            Coverage.class,
            RecoveryService.class,
            PublishService.class,
            BackupRecords.class)) {
      Stream.of(service.getDeclaredMethods())
          .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
          .filter(method -> !Modifier.isStatic(method.getModifiers()))
          .forEach(method -> operations.add(key(method)));
    }
    LINES.forEach(line -> operations.remove(line.operation));
    assertThat(operations).as("operations without a line that says who may do them").isEmpty();
  }

  /** The new owner and the group see the image. The command of the old owner succeeds. */
  @Test
  void anImageIsSharedWithAGroupAndHandedOn() throws IOException {
    caller = OWNER.principal();
    Library remote = RemoteLibrary.open(home.resolve("socket"));
    remote.checkIn(request(newFile(), "given"), SILENT);
    String store = "--store=unix:" + home.resolve("socket");
    String[] handOn = {
      store, "access", "given", "--grant", "@domain users:read", "--owner", "stranger.test"
    };
    assertThat(Run.good(home, handOn).text())
        .containsSubsequence("stranger.test", "owner", "@domain users", "read");
    assertThat(remote.list()).extracting("name").doesNotContain("given");
    caller = new Principal("colleague", Set.of("domain users"), false);
    assertThat(remote.list()).extracting("name").contains("given");
  }

  /** Nobody finds out by trying what others call theirs. */
  @Test
  void aLiveImageMayBeCalledAsThatOfSomebodyElse() throws IOException {
    try (Library library = Libraries.forUser(administrator, STRANGER.principal());
        LiveImages live = new LiveImages(library)) {
      live.createEmpty("machine", 8192);
      assertThat(live.list()).extracting("name").containsExactly("machine");
      assertThat(live.find("machine").virtualBytes()).isEqualTo(8192);
      assertThatThrownBy(() -> live.createEmpty("machine", 8192))
          .hasMessageContaining("the live image 'machine' already exists");
      live.open("machine").close();
      live.discard("machine");
      assertThat(live.list()).isEmpty();
    }
    try (LiveImages all = new LiveImages(administrator)) {
      assertThat(all.find("machine").virtualBytes()).isNotEqualTo(8192);
    }
  }

  /** Only administrators could do something about it. */
  @Test
  void unindexedTextIsLeftToTheServer() throws IOException {
    caller = WRITER.principal();
    newVersion();
    String store = "--store=unix:" + home.resolve("socket");
    assertThat(Run.good(home, store, "search", "--text", "secret").err())
        .contains("; the server will update it shortly");
  }

  @Test
  void anInventoryLosesWhatTheUserMayNotRead() throws IOException {
    Path tables = newDirectory();
    String[] inventory = {"--store=unix:" + home.resolve("socket"), "inventory", tables.toString()};
    caller = READER.principal();
    Run.good(home, inventory);
    assertThat(tables.resolve("files.csv")).content().contains("secret,1,", "open,1,");
    caller = STRANGER.principal();
    Run.good(home, inventory);
    try (Stream<Path> files = Files.walk(tables)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file -> assertThat(file).content().doesNotContain("secret"));
    }
    assertThat(tables.resolve("files.csv")).content().contains("open,1,");
  }

  /** The image 'open' was made from 'secret'. */
  @Test
  void layersBeginWithWhatTheUserMayRead() throws IOException {
    caller = STRANGER.principal();
    Path layers = newDirectory();
    String store = "--store=unix:" + home.resolve("socket");
    Run.good(home, store, "checkout", "open", layers.toString(), "--layers");
    assertThat(layers.resolve("open@1.qcow2")).exists();
    assertThat(layers.resolve("secret@1.qcow2")).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource
  void everyOperationAsksForRights(Role role) throws IOException {
    caller = role.principal();
    Set<String> served =
        Operations.all().stream()
            .map(Operation::method)
            .map(method ->
                key(method)
                    .replace("LiveService.", "LiveImages.")
                    .replace("AccountService.", "Accounts."))
            .collect(Collectors.toSet());
    List<User> remote = new ArrayList<>();
    for (Library way : List.of(RemoteLibrary.open(home.resolve("socket")), byToken(role))) {
      remote.add(new User(way, LiveService.of(way), Accounts.of(way)));
    }
    List<String> wrong = new ArrayList<>();
    for (Line line : LINES) {
      if (served.contains(line.operation)) {
        for (User user : remote) {
          checkAccess(line, role, user, wrong);
        }
      } else {
        try (Library library = Libraries.forUser(administrator, caller);
            LiveImages live = new LiveImages(library);
            AccountService accounts = Accounts.of(library)) {
          checkAccess(line, role, new User(library, live, accounts), wrong);
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  /** Not even one of an administrator. */
  @Test
  void aTokenForReadingChangesNothing() throws IOException {
    assertThat(done(WRITER, new AtMost(AccessRight.READ, Set.of()))).isEmpty();
  }

  /** As the help of {@code token create} says. */
  @Test
  void aTokenForWritingAddsVersionsAndNothingMore() throws IOException {
    assertThat(done(WRITER, new AtMost(AccessRight.WRITE, Set.of())))
        .containsExactlyInAnyOrder(
            "Library.checkIn(CheckInRequest,Progress)",
            "Library.checkIn(GivenImage,CheckInRequest,Progress)",
            "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
            "BackupRecords.report(BackupAttempt)",
            "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
            "Transfer.finish(SentVersion,List,String,Progress)");
  }

  @Test
  void aTokenForAnotherImageSeesNothingOfThisOne() throws IOException {
    assertThat(done(READER, new AtMost(AccessRight.ADMIN, Set.of("open")))).isEmpty();
  }

  /** What an administrator's token allows of all that takes at least a role. */
  private List<String> done(Role from, AtMost atMost) throws IOException {
    caller = new Principal("owner.test", Set.of(), true, atMost);
    List<String> done = new ArrayList<>();
    try (Library library = Libraries.forUser(administrator, caller);
        LiveImages live = new LiveImages(library);
        AccountService accounts = Accounts.of(library)) {
      for (Line line : LINES) {
        if (line.least.compareTo(from) < 0) {
          continue;
        }
        try {
          String result = String.valueOf(line.action.run(new User(library, live, accounts)));
          if (line.barrier != Barrier.SILENCE || result.contains("secret")) {
            done.add(line.operation);
          }
        } catch (LibraryException e) {
          // refused
        }
      }
    }
    return done;
  }

  private static void checkAccess(Line line, Role role, User user, List<String> wrong) {
    boolean may = role.compareTo(line.least) >= 0;
    String outcome;
    try {
      String result = String.valueOf(line.action.run(user));
      boolean sees = result.contains("secret");
      outcome = line.barrier == Barrier.SILENCE && !sees ? "nothing of it" : "done";
    } catch (NotAllowedException e) {
      outcome =
          String.valueOf(e.getMessage()).contains("administrators")
              ? "for administrators"
              : "no right";
    } catch (LibraryException e) {
      outcome =
          String.valueOf(e.getMessage())
                  .matches(
                      "(there is no |no image or version matches |no backups found |(account|token) \\S+ not found|the name .* belongs to|the store has no ).*")
              ? "there is none"
              : e.toString();
    } catch (IOException | RuntimeException e) {
      outcome = e + " " + Arrays.asList(e.getStackTrace()).subList(0, 3);
    }
    String expected =
        may
            ? "done"
            : switch (line.barrier) {
              case RIGHT -> role == STRANGER ? "there is none" : "no right";
              case ABSENCE -> "there is none";
              case OFFICE -> "for administrators";
              case SILENCE -> "nothing of it";
            };
    if (!outcome.equals(expected)) {
      wrong.add(line.operation + ": " + outcome + ", not " + expected);
    }
  }
}
