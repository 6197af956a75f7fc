package io.intarsia.cli.command.servers;

import static io.intarsia.cli.command.servers.OperationRightsTest.Role.ADMINISTRATOR;
import static io.intarsia.cli.command.servers.OperationRightsTest.Role.OWNER;
import static io.intarsia.cli.command.servers.OperationRightsTest.Role.READER;
import static io.intarsia.cli.command.servers.OperationRightsTest.Role.STRANGER;
import static io.intarsia.cli.command.servers.OperationRightsTest.Role.WRITER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.Retention;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.record.VersionTrust;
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
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.transfer.SentVersion;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveService.CloneRequest;
import io.intarsia.live.LiveService.DiscardRequest;
import io.intarsia.live.LiveService.Durability;
import io.intarsia.live.LiveService.TakeOverRequest;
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
import java.util.Comparator;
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
 * Runs every public operation as every role. Operations that a server offers run over both
 * transports that other users have, its socket and the network with a token; the rest run in this
 * process. An operation without an entry in {@link #RULES} fails the test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("variants")
class OperationRightsTest {
  /** A user's role for the image 'secret'. Each role includes the permissions of earlier ones. */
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

  /** How an operation is denied. */
  private enum Denial {
    /** The error names the required permission; strangers are told that there is no such image. */
    MISSING_PERMISSION,
    /** The error says that the object does not exist. */
    NOT_FOUND,
    /** The error says that only administrators may do this. */
    ADMIN_ONLY,
    /** The operation succeeds, but its result omits the image. */
    FILTERED
  }

  /** The services as one user sees them. */
  private record User(LibraryServices library, LiveService live, AccountService accounts) {
    LiveImages images() {
      return (LiveImages) live;
    }

    ReleaseService releases() {
      return library.releases();
    }
  }

  @FunctionalInterface
  private interface Action {
    @Nullable Object run(User user) throws IOException;
  }

  /** An action without a result. */
  @FunctionalInterface
  private interface VoidAction {
    void run(User user) throws IOException;
  }

  /**
   * The expected access to an operation.
   *
   * @param operation as {@link #key} writes it
   * @param minimumRole the lowest role that is allowed
   */
  private record Rule(String operation, Role minimumRole, Denial denial, Action action) {}

  private static final List<Rule> RULES = new ArrayList<>();
  private static final Progress NO_PROGRESS = Progress.none();
  private static final ImageReference SECRET = new ImageReference("secret", 1);
  private static final ImageReference OPEN = new ImageReference("open", 1);
  private static final byte[] BLOCK = new byte[4096];

  @TempDir static Path home;

  private LocalServices administrator;
  private LibraryServer server;
  private volatile Principal caller = ADMINISTRATOR.principal();
  private int counter;

  private static void addRule(Role minimumRole, Denial denial, String operation, Action action) {
    RULES.add(new Rule(operation, minimumRole, denial, action));
  }

  private static void addRule(Role minimumRole, String operation, VoidAction voidAction) {
    addRule(
        minimumRole,
        minimumRole == ADMINISTRATOR ? Denial.ADMIN_ONLY : Denial.MISSING_PERMISSION,
        operation,
        user -> {
          voidAction.run(user);
          return null;
        });
  }

  private static void addListingRule(String operation, Action action) {
    addRule(READER, Denial.FILTERED, operation, action);
  }

  private void addReadRules() {
    addRule(STRANGER, "Library.directory()", user -> {});
    addRule(STRANGER, "Library.chunkSize()", user -> user.library.chunkSize());
    addRule(STRANGER, "Library.damages()", user -> user.library.damages());
    addRule(STRANGER, "Library.close()", user -> {});
    addRule(STRANGER, "LiveImages.diskServers()", user -> {});
    addListingRule("Library.list()", user -> user.library.list());
    addListingRule(
        "Inspection.allVersions(boolean)", user -> user.library.inspection().allVersions(false));
    addListingRule(
        "Inspection.imagesWithNote(String)", user -> user.library.inspection().imagesWithNote(""));
    addRule(
        READER,
        "RecoveryService.planByArrival(String,Retention,long)",
        user -> user.library.recovery().planByArrival("secret", new Retention(1, 0, 0, 0), 0));
    addListingRule("Library.removed(String)", user -> user.library.removed(null));
    addListingRule("Library.log(String,Instant)", user -> user.library.log(null, null));
    addListingRule("Library.provenance(ImageReference)", user -> user.library.provenance(OPEN));
    addListingRule("Library.show(ImageReference)", user -> user.library.show(OPEN));
    addListingRule("Library.versions(String)", user -> user.library.versions("open"));
    addListingRule(
        "Library.search(SearchQuery,SearchVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          byte[] all = {'*'};
          user.library.search(new SearchQuery(all, null, null, true), hits::add);
          return hits;
        });
    addListingRule(
        "Library.searchPackages(PackageQuery,PackageVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          List<PackageCondition> dash = List.of(PackageCondition.parse("dash"));
          user.library.searchPackages(
              new PackageQuery(dash, null, true), (image, _) -> hits.add(image));
          return hits;
        });
    addListingRule(
        "Library.search(SearchQuery,SearchVisitor)",
        user -> {
          List<Object> hits = new ArrayList<>();
          user.library.search(secretWordQuery(), hits::add);
          return hits;
        });
    addListingRule(
        "Library.searchPaths(SearchQuery,PathRanking,int)",
        user -> user.library.searchPaths(secretWordQuery(), _ -> 0, 1000));
    addListingRule(
        "Library.searchVersions(String)",
        user -> user.library.searchVersions(administrator.show(SECRET).summary().id()));
    addListingRule(
        "Library.withUnreadText(SearchQuery)",
        user -> {
          newVersion();
          return user.library.withUnreadText(secretWordQuery());
        });
    addListingRule(
        "Coverage.ofPackages(String,boolean)",
        user -> {
          String script =
              "system damaged 1; truncate -s 512 damaged/var/lib/dpkg/status; ext4 damaged";
          DiskScript.run(home, script);
          newVersion(home.resolve("damaged.fs"));
          return user.library.coverage().ofPackages(null, true);
        });
    addListingRule(
        "Coverage.ofImages(String,boolean)",
        user -> {
          byte[] luks = newBlock();
          System.arraycopy(HexFormat.of().parseHex("4c554b53babe"), 0, luks, 0, 6);
          newVersion(Files.write(home.resolve("luks"), luks));
          return user.library.coverage().ofImages(null, true);
        });
    addRule(
        READER,
        "Coverage.ofVersion(ImageReference)",
        user -> user.library.coverage().ofVersion(SECRET));
    addRule(
        READER,
        "Coverage.sameUnread(ImageReference,ImageReference)",
        user -> user.library.coverage().sameUnread(SECRET, SECRET));
    addRule(
        READER,
        "Coverage.ofPath(PathReference)",
        user -> user.library.coverage().ofPath(path("secret:/word")));
    addListingRule(
        "Library.similarity(List,boolean)", user -> user.library.similarity(List.of(), false));
    addListingRule("Library.ancestors(ImageReference)", user -> user.library.ancestors(OPEN));
    addListingRule(
        "Library.outdated()",
        user -> {
          administrator.setDefault("secret", newVersion());
          List<?> outdated = user.library.outdated();
          administrator.setDefault("secret", 1);
          return outdated;
        });
    addRule(STRANGER, "LibraryServices.transfer()", user -> {});
    addRule(READER, "Library.versions(String)", user -> user.library.versions("secret"));
    addRule(READER, "Library.image(String)", user -> user.library.image("secret"));
    addRule(READER, "Library.removed(String)", user -> user.library.removed("secret"));
    addRule(READER, "Library.log(String,Instant)", user -> user.library.log("secret", null));
    addRule(READER, "Library.show(ImageReference)", user -> user.library.show(SECRET));
    addRule(
        READER,
        Denial.NOT_FOUND,
        "Library.show(ImageReference)",
        user -> user.library.show(new ImageReference(id(), null)));
    addRule(
        READER,
        "Library.similarity(List,boolean)",
        user -> user.library.similarity(List.of(SECRET), false));
    addRule(
        READER,
        "RecoveryService.verify(ImageReference,Progress)",
        user -> user.library.recovery().verify(SECRET, NO_PROGRESS));
    addRule(READER, "Library.software(ImageReference)", user -> user.library.software(SECRET));
    addRule(READER, "Library.provenance(ImageReference)", user -> user.library.provenance(SECRET));
    addRule(
        READER,
        "Library.digest(ImageReference,int,Progress)",
        user -> user.library.digest(SECRET, 0, NO_PROGRESS));
    addRule(
        READER,
        "Library.search(SearchQuery,SearchVisitor)",
        user -> user.library.search(new SearchQuery(null, null, "secret", true), hit -> {}));
    addRule(
        READER,
        "Library.compare(ImageReference,ImageReference)",
        user -> user.library.compare(OPEN, SECRET));
    addRule(
        READER,
        "Library.compare(PathReference,PathReference)",
        user -> user.library.compare(path("open:/"), path("secret:/")));
    addRule(
        READER,
        "Inspection.softwareWithoutSearch(ImageReference)",
        user -> user.library.inspection().softwareWithoutSearch(SECRET));
    addRule(
        READER,
        "Inspection.differences(ImageReference,ImageReference,List,Visitor)",
        user -> user.library.inspection().differences(OPEN, SECRET, List.of(), _ -> {}));
    addRule(
        READER,
        "Inspection.differencesBelow(PathReference,PathReference,List,Visitor)",
        user ->
            user.library
                .inspection()
                .differencesBelow(path("open:/"), path("secret:/"), List.of(), _ -> {}));
    addRule(
        READER,
        "Inspection.previewExtraction(List,Progress)",
        user ->
            user.library
                .inspection()
                .previewExtraction(List.of(path("secret:/")), Progress.none()));
    addRule(
        READER,
        "Inspection.cloudVersions(String)",
        user -> user.library.inspection().cloudVersions("secret"));
    addRule(
        READER,
        "Inspection.unbootable(ImageReference)",
        user -> user.library.inspection().unbootable(SECRET));
    addRule(READER, "Library.ancestors(ImageReference)", user -> user.library.ancestors(SECRET));
    addRule(
        READER, "Library.editedFiles(ImageReference)", user -> user.library.editedFiles(SECRET));
    addRule(READER, "Library.derived(String)", user -> user.library.derived("secret"));
    addRule(
        READER,
        "Library.patch(ImageReference,ImageReference,PatchVisitor)",
        user -> user.library.patch(OPEN, SECRET, patch -> {}));
    addRule(
        READER,
        "Library.patch(PathReference,PathReference,PatchVisitor)",
        user -> user.library.patch(path("open:/"), path("secret:/"), patch -> {}));
    addRule(
        READER,
        "Library.scan(List,ContentScanner,Path,ScanVisitor,Progress)",
        user ->
            user.library.scan(
                List.of(SECRET),
                new NoOpScanner(),
                newDirectory(),
                (file, finding) -> {},
                NO_PROGRESS));
    addRule(
        READER,
        "Library.ls(PathReference,boolean,FileVisitor)",
        user -> user.library.ls(path("secret:/"), true, file -> {}));
    addRule(
        READER,
        "Library.cat(PathReference,OutputStream)",
        user -> user.library.cat(path("secret:/word"), OutputStream.nullOutputStream()));
    addRule(
        READER, "Library.expand(PathReference)", user -> user.library.expand(path("secret:/w*")));
    addRule(
        READER,
        "Library.extract(PathReference,Path,Progress)",
        user -> user.library.extract(path("secret:/word"), newDirectory(), NO_PROGRESS));
    addRule(
        READER,
        "LibraryServices.sendTree(PathReference,OutputStream,Progress)",
        user ->
            user.library.sendTree(
                path("secret:/word"), OutputStream.nullOutputStream(), NO_PROGRESS));
    addRule(
        READER,
        "Library.extractTar(List,OutputStream,Progress)",
        user ->
            user.library.extractTar(
                List.of(path("secret:/word")), OutputStream.nullOutputStream(), NO_PROGRESS));
  }

  private void addDiskRules() {
    addRule(
        READER,
        "Library.checkOut(CheckOutRequest,OutputStream,Progress)",
        user ->
            user.library.checkOut(
                CheckOutRequest.builder(SECRET).build(),
                OutputStream.nullOutputStream(),
                NO_PROGRESS));
    addRule(
        READER,
        "Library.deploy(DeployRequest,Progress)",
        user ->
            user.library.deploy(
                new DeployRequest(SECRET, newDirectory().resolve("disk"), null, null),
                NO_PROGRESS));
    addRule(
        READER,
        "Library.openDisk(ImageReference,int)",
        user -> user.library.openDisk(SECRET, 0).close());
    addRule(READER, "Library.openDisk(String,int)", user -> user.library.openDisk(id(), 0).close());
    addRule(
        READER, "Library.openFile(ImageReference)", user -> user.library.openFile(SECRET).close());
    addRule(
        READER,
        "Library.openTrees()",
        user -> {
          try (OpenTrees trees = user.library.openTrees()) {
            trees.version(SECRET);
          }
        });
    addRule(
        WRITER,
        "Library.checkIn(CheckInRequest,Progress)",
        user -> user.library.checkIn(request(newFile(), "secret"), NO_PROGRESS));
    addRule(
        WRITER,
        "Library.checkIn(GivenImage,CheckInRequest,Progress)",
        user ->
            user.library.checkIn(
                GivenImage.ofStream(new ByteArrayInputStream(newBlock())),
                request(null, "secret"),
                NO_PROGRESS));
    addRule(
        WRITER,
        "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
        user -> user.library.checkIn(changedDisk(null), request(null, "secret"), NO_PROGRESS));
    addRule(
        READER,
        "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
        user ->
            user.library.checkIn(changedDisk(id()), request(null, "own" + ++counter), NO_PROGRESS));
    addRule(
        WRITER,
        "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
        user -> user.library.checkIn(machine(null), request(null, "secret"), NO_PROGRESS));
    addRule(
        READER,
        "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
        user -> user.library.checkIn(machine(id()), request(null, "own" + ++counter), NO_PROGRESS));
    addRule(
        WRITER,
        "EditService.requireCheckIn(String)",
        user -> user.library.edits().requireCheckIn("secret"));
    String changes = "EditService.checkInChanges(GivenMachine,CheckInRequest,Progress)";
    addRule(
        WRITER,
        changes,
        user ->
            user.library
                .edits()
                .checkInChanges(machine(id()), request(null, "secret"), NO_PROGRESS));
    addRule(
        READER,
        changes,
        user ->
            user.library
                .edits()
                .checkInChanges(machine(id()), request(null, "own" + ++counter), NO_PROGRESS));
    addRule(
        READER,
        "EditService.sendParts(List,List,boolean,int,OutputStream)",
        user ->
            user.library
                .edits()
                .sendParts(List.of(id()), List.of(id()), true, 1, OutputStream.nullOutputStream()));
  }

  private void addBackupRules() {
    BackupAttempt attempt =
        new BackupAttempt(
            "vm",
            "00000000-0000-0000-0000-000000000001",
            "host",
            "secret",
            1,
            null,
            List.of(),
            null,
            0,
            0);
    addRule(STRANGER, "LibraryServices.backups()", user -> {});
    addRule(STRANGER, "BackupRecords.storeId()", user -> user.library.backups().storeId());
    addRule(STRANGER, "BackupRecords.locationId()", user -> user.library.backups().locationId());
    addRule(STRANGER, "BackupRecords.isEncrypted()", user -> user.library.backups().isEncrypted());
    addRule(
        STRANGER,
        "BackupRecords.acceptsEncryptedSources()",
        user -> user.library.backups().acceptsEncryptedSources());
    addRule(
        WRITER,
        "BackupRecords.report(BackupAttempt)",
        user -> user.library.backups().report(attempt));
    addRule(
        STRANGER,
        "Library.reportScan(String,List)",
        user -> user.library.reportScan("", List.of(ScanOutcome.of(SECRET, true, List.of()))));
    addListingRule(
        "BackupRecords.list()",
        user -> {
          administrator.backups().report(attempt);
          return user.library.backups().list();
        });
    BackupCheck check =
        new BackupCheck(
            BackupCheck.Kind.BOOTED, 1, Instant.now(), BackupCheck.Outcome.FAILED, "", null);
    addRule(
        STRANGER,
        "BackupRecords.record(String,BackupCheck)",
        user -> user.library.backups().record("secret", check));
    Instant now = Instant.now();
    NightlyStep step =
        new NightlyStep("backup secret", null, null, NightlyStep.Outcome.OK, 0, "", "secret@1");
    NightlyRun run =
        new NightlyRun(
            "1", "host", "", now, now, NightlyRun.State.SUCCEEDED, null, List.of(), List.of(step));
    addRule(
        STRANGER,
        "BackupRecords.recordRun(NightlyRun)",
        user -> user.library.backups().recordRun(run));
    addRule(
        STRANGER,
        "BackupRecords.recordProgress(NightlyRun)",
        user -> user.library.backups().recordProgress(run));
    addRule(STRANGER, "BackupRecords.latestRuns()", user -> user.library.backups().latestRuns());
    addRule(STRANGER, "BackupRecords.copies()", user -> user.library.backups().copies());
    addRule(
        STRANGER,
        "BackupRecords.recordCopies(String,String,List)",
        user -> user.library.backups().recordCopies("secret", "/vault", List.of(1)));
    addRule(STRANGER, "BackupRecords.mirrors()", user -> user.library.backups().mirrors());
    addRule(
        STRANGER, "BackupRecords.runsOn(String)", user -> user.library.backups().runsOn("host"));
    addRule(
        OWNER,
        "BackupRecords.forget(String)",
        user -> {
          administrator.backups().report(attempt);
          user.library.backups().forget("vm");
        });
  }

  private void addCacheRules() {
    OutputStream nowhere = OutputStream.nullOutputStream();
    addRule(STRANGER, "LibraryServices.contents()", user -> {});
    addListingRule(
        "Library.fillCache(CacheRequest,Progress)",
        user -> user.library.fillCache(new CacheRequest(newDirectory(), 1 << 20), NO_PROGRESS));
    addListingRule(
        "Contents.popular(long,OutputStream,Progress)",
        user -> {
          ByteArrayOutputStream list = new ByteArrayOutputStream();
          user.library.contents().popular(1 << 20, list, NO_PROGRESS);
          String word =
              HexFormat.of()
                  .formatHex(
                      Fingerprint.ofChunk("secret".getBytes(StandardCharsets.UTF_8), 0, 6)
                          .toBytes());
          return HexFormat.of().formatHex(list.toByteArray()).contains(word)
              ? "the secret word"
              : "";
        });
    addListingRule(
        "Contents.near(InputStream,Progress)",
        user -> user.library.contents().near(InputStream.nullInputStream(), NO_PROGRESS));
    addRule(
        READER,
        Denial.NOT_FOUND,
        "Contents.map(String,int,OutputStream)",
        user -> {
          user.library.contents().map(id(), 0, nowhere);
          return null;
        });
    addRule(
        READER,
        Denial.NOT_FOUND,
        "Contents.send(String,InputStream,OutputStream)",
        user -> {
          user.library.contents().send(id(), InputStream.nullInputStream(), nowhere);
          return null;
        });
  }

  private void addTransferRules() {
    addRule(STRANGER, "Transfer.probe(boolean)", user -> user.library.transfer().probe(false));
    addListingRule("Transfer.images()", user -> user.library.transfer().images());
    addListingRule(
        "Transfer.known(List)",
        user -> user.library.transfer().known(List.of(id())).isEmpty() ? "" : "the secret id");
    addRule(
        READER, "Transfer.offer(ImageReference)", user -> user.library.transfer().offer(SECRET));
    addTransferRule(
        "Transfer.needed(String,List,OutputStream)",
        (transfer, id) -> transfer.needed(id, List.of(), OutputStream.nullOutputStream()));
    addTransferRule(
        "Transfer.send(String,List,InputStream,OutputStream)",
        (transfer, id) ->
            transfer.send(id, List.of(), emptyTransfer(), OutputStream.nullOutputStream()));
    addTransferRule(
        "Transfer.missing(List,InputStream)",
        (transfer, id) -> transfer.missing(List.of(id), emptyTransfer()));
    addTransferRule(
        "Transfer.put(List,InputStream)",
        (transfer, id) -> transfer.put(List.of(id), emptyTransfer()));
    addRule(
        WRITER,
        "Transfer.finish(SentVersion,List,String,Progress)",
        user -> {
          SentVersion sent = administrator.transfer().offer(SECRET).version();
          user.library.transfer().finish(sent, List.of(sent.id()), "secret", NO_PROGRESS);
        });
    addRule(
        WRITER,
        "Transfer.finishKeepingDefault(SentVersion,List,String,Progress)",
        user -> {
          SentVersion sent = administrator.transfer().offer(SECRET).version();
          user.library
              .transfer()
              .finishKeepingDefault(sent, List.of(sent.id()), "secret", NO_PROGRESS);
        });
    addRule(
        ADMINISTRATOR,
        "Transfer.adopt(ReplicatedImage,boolean)",
        user -> user.library.transfer().adopt(administrator.transfer().images().getFirst(), false));
    addRule(
        WRITER,
        "Transfer.adoptOptions(String,ImageOptions)",
        user -> {
          var test =
              PatchOption.of(PatchOption.Kind.TEST, "echo " + administrator.log(null, null).size());
          user.library
              .transfer()
              .adoptOptions("secret", ImageOptions.NONE.overriddenBy(List.of(test)));
        });
  }

  @FunctionalInterface
  private interface TransferCall {
    void run(Transfer transfer, String id) throws IOException;
  }

  /** Calls that name a version by its id. */
  private void addTransferRule(String operation, TransferCall call) {
    addRule(
        READER,
        Denial.NOT_FOUND,
        operation,
        user -> {
          call.run(user.library.transfer(), id());
          return null;
        });
  }

  /** No groups, no batches. */
  private static InputStream emptyTransfer() {
    return new ByteArrayInputStream(new byte[1]);
  }

  private void addReleaseRules() {
    addRule(
        WRITER,
        Denial.FILTERED,
        "ReleaseService.changeable()",
        user -> user.releases().changeable());
    addRule(STRANGER, "ReleaseService.preserved()", user -> user.releases().preserved());
    addRule(READER, "ReleaseService.options(String)", user -> user.releases().options("secret"));
    addRule(
        WRITER,
        "ReleaseService.saveOptions(String,Change)",
        user ->
            user.releases()
                .saveOptions("secret", new ImageOptions.Change(List.of(), List.of(), null)));
    addRule(
        WRITER,
        "ReleaseService.requireRelease(String)",
        user -> user.releases().requireRelease("secret"));
    addRule(
        WRITER,
        "ReleaseService.holdDefault(String)",
        user -> user.releases().holdDefault("secret"));
    addRule(
        WRITER,
        "ReleaseService.release(Release)",
        user ->
            user.releases()
                .release(
                    new ReleaseService.Release(SECRET, ReleaseState.RELEASED, 1, null, false)));
    addRule(
        WRITER, "ReleaseService.discard(ImageReference)", user -> user.releases().discard(SECRET));
    addRule(STRANGER, "ReleaseService.record(List)", user -> user.releases().record(List.of()));
    addRule(
        STRANGER,
        "ReleaseService.recordRun(long,List,boolean)",
        user -> user.releases().recordRun(1, List.of(), true));
    addRule(
        STRANGER,
        "ReleaseService.recordTimer(String,Instant,List)",
        user -> user.releases().recordTimer("host", null, List.of()));
    String id = "0123456789abcdef";
    var attempt =
        new PatchAttempt(
            new PatchInputs(id, "", "", ""),
            1,
            null,
            PatchAttempt.Result.FAILED,
            "",
            List.of(),
            null);
    addRule(
        WRITER,
        "ReleaseService.recordAttempt(String,PatchAttempt)",
        user -> user.releases().recordAttempt("secret", attempt));
    addRule(
        WRITER,
        "ReleaseService.recordEvidence(String,String,byte[])",
        user -> {
          administrator.releases().recordAttempt("secret", attempt);
          EvidenceLog log = EvidenceLog.of("log");
          var evidence =
              new PatchEvidence(
                  List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), log, log, log);
          user.releases().recordEvidence("secret", id, EvidenceCodec.encode(evidence));
        });
    addRule(
        READER,
        "ReleaseService.attempts(String,int)",
        user -> user.releases().attempts("secret", 1));
    addRule(
        READER,
        "ReleaseService.attemptsWithEvidence(String)",
        user -> user.releases().attemptsWithEvidence("secret"));
    addRule(
        READER,
        "ReleaseService.evidence(String,String)",
        user -> user.releases().evidence("secret", id));
  }

  private void addWriteRules() {
    addRule(WRITER, "Library.setDefault(String,int)", user -> user.library.setDefault("secret", 1));
    addRule(
        WRITER,
        "Library.unsetDefault(String)",
        user -> {
          user.library.unsetDefault("secret");
          administrator.setDefault("secret", 1);
        });
    addRule(
        OWNER,
        "Library.rename(String,String)",
        user -> {
          user.library.rename("secret", "renamed");
          administrator.rename("renamed", "secret");
        });
    addRule(
        OWNER,
        "RecoveryService.undelete(ImageReference,Progress)",
        user -> {
          ImageReference removed = new ImageReference("secret", newVersion());
          administrator.remove(removed, false);
          user.library.recovery().undelete(removed, NO_PROGRESS);
        });
    addRule(
        OWNER,
        "RecoveryService.setProtected(ImageReference,boolean)",
        user -> {
          user.library.recovery().setProtected(SECRET, true);
          user.library.recovery().setProtected(SECRET, false);
        });
    addRule(OWNER, "PublishService.publish(Request,Progress)", user -> publish(user.library));
    addRule(
        OWNER,
        "PublishService.unpublish(ImageReference,String)",
        user -> {
          publish(administrator);
          user.library.publishing().unpublish(SECRET, null);
        });
    addRule(
        READER,
        Denial.FILTERED,
        "PublishService.list()",
        user -> {
          publish(administrator);
          return user.library.publishing().list();
        });
    addRule(
        ADMINISTRATOR,
        "PublishService.setEnabled(boolean)",
        user -> user.library.publishing().setEnabled(true));
    addRule(
        OWNER,
        "RecoveryService.purge(String,List)",
        user -> user.library.recovery().purge("secret", List.of()));
    addRule(
        OWNER,
        "Library.remove(ImageReference,boolean)",
        user -> user.library.remove(new ImageReference("secret", newVersion()), false));
    addRule(
        OWNER,
        "RecoveryService.removeWithGrace(ImageReference)",
        user ->
            user.library.recovery().removeWithGrace(new ImageReference("secret", newVersion())));
    addRule(
        OWNER,
        "Library.removeAllButLast(String,int,boolean)",
        user -> user.library.removeAllButLast("secret", 1, true));
    addRule(
        OWNER,
        "Library.removeAllBut(String,Retention,boolean)",
        user -> user.library.removeAllBut("secret", new Retention(1, 0, 0, 0), true));
    addRule(
        OWNER,
        "Library.gcWithout(String,List,Progress)",
        user -> user.library.gcWithout("secret", List.of(1), NO_PROGRESS));
    addRule(
        WRITER,
        "Library.setLocked(String,boolean)",
        user -> {
          user.library.setLocked("secret", true);
          user.library.setLocked("secret", false);
        });
    addRule(
        WRITER,
        "Library.lock(String,String,boolean)",
        user -> {
          user.library.lock("secret", "a reason", true);
          administrator.setLocked("secret", false);
        });
    addRule(
        OWNER,
        "Library.changeAccess(AccessRequest)",
        user ->
            user.library.changeAccess(
                "secret", List.of(new AccessGrant("somebody", AccessRight.READ)), true));
    addRule(
        OWNER,
        "Library.setOwner(OwnerRequest)",
        user -> user.library.setOwner("secret", "owner.test", true));
    addRule(
        OWNER,
        "Library.setOwner(OwnerRequest)",
        user -> user.library.setOwner("secret", "owner.test"));
    addRule(
        OWNER,
        "Library.changeAccess(AccessRequest)",
        user ->
            user.library.changeAccess(
                "secret", List.of(new AccessGrant("owner.test", AccessRight.READ))));
    addRule(
        WRITER,
        "Library.describe(String,String)",
        user -> user.library.describe("secret", "a text"));
    addRule(
        WRITER,
        "Library.label(String,List)",
        user -> user.library.label("secret", List.of(new ImageLabel("key", "value"))));
    addRule(
        WRITER,
        "Library.reindex(ImageReference,Progress)",
        user -> user.library.reindex(SECRET, NO_PROGRESS));
  }

  private void addStoreRules() {
    addRule(STRANGER, "Library.gcIfDue(Progress)", user -> user.library.gcIfDue(NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        "Library.indexText(long,Progress)",
        user -> user.library.indexText(1 << 20, NO_PROGRESS));
    addRule(ADMINISTRATOR, "Library.stats()", user -> user.library.stats());
    addRule(
        ADMINISTRATOR,
        "SpaceService.measure(Progress)",
        user -> user.library.space().measure(NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        Denial.FILTERED,
        "SpaceService.estimate()",
        user -> user.library.space().estimate());
    addRule(
        ADMINISTRATOR, "Library.gc(boolean,Progress)", user -> user.library.gc(true, NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        "Library.optimize(List,boolean,Progress)",
        user -> user.library.optimize(List.of(), true, NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        "Library.verify(VerifyRequest,Progress)",
        user -> user.library.verify(new VerifyRequest(0, false), NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        "Library.verify(VerifyRequest,Progress)",
        user -> user.library.verify(new VerifyRequest(0, false), NO_PROGRESS));
    addRule(ADMINISTRATOR, "Library.settings()", user -> user.library.settings());
    addRule(
        ADMINISTRATOR,
        "Library.changeSettings(UnaryOperator)",
        user -> user.library.changeSettings(settings -> settings));
    addRule(
        ADMINISTRATOR,
        "Library.repair(List,KeySource,Progress)",
        user -> user.library.repair(List.of(), KeySource.NONE, NO_PROGRESS));
    addRule(ADMINISTRATOR, "Library.heal(Progress)", user -> user.library.heal(NO_PROGRESS));
    addRule(
        ADMINISTRATOR,
        "Library.rebuildIndex(Progress)",
        user -> user.library.rebuildIndex(NO_PROGRESS));
    addRule(ADMINISTRATOR, "Library.rebuildCatalog()", user -> user.library.rebuildCatalog());
    addRule(
        ADMINISTRATOR,
        "RecoveryService.acceptLostRecords()",
        user -> user.library.recovery().acceptLostRecords());
    addKeyRule("Library.keys()", user -> user.library.keys());
    addKeyRule("Library.addKey(Secret)", user -> user.library.addKey(Secret.of(new byte[] {'k'})));
    addKeyRule("Library.removeKey(int)", user -> user.library.removeKey(1));
    addKeyRule("Library.rotateKey()", user -> user.library.rotateKey());
    addKeyRule("Library.reencrypt(Progress)", user -> user.library.reencrypt(NO_PROGRESS));
  }

  /** The store is not encrypted, so even administrators get an error, which says only that. */
  private static void addKeyRule(String operation, VoidAction voidAction) {
    addRule(
        ADMINISTRATOR,
        operation,
        user -> {
          try {
            voidAction.run(user);
          } catch (KeyException e) {
            assertThat(e).hasMessageContaining("not encrypted");
          }
        });
  }

  /** A live image is private to its owner. */
  private void addLiveImageRules() {
    addRule(
        OWNER,
        Denial.FILTERED,
        "LibraryServices.liveRecords()",
        user -> user.library.liveRecords().list());
    addRule(OWNER, Denial.FILTERED, "LiveImages.list()", user -> user.live.list());
    addRule(OWNER, Denial.FILTERED, "LiveImages.listHere()", user -> user.images().listHere());
    addRule(OWNER, Denial.NOT_FOUND, "LiveImages.find(String)", user -> user.live.find("machine"));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.baseOf(String)",
        user -> user.images().baseOf("machine"));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.openBase(String)",
        user -> {
          user.images().openBase("machine").close();
          return null;
        });
    addRule(
        READER,
        "LiveImages.create(CloneRequest)",
        user -> {
          String name = "live" + ++counter;
          user.live.create(name, SECRET, null, null);
          user.live.discard(name);
        });
    addRule(
        STRANGER,
        "LiveImages.createEmpty(EmptyRequest)",
        user -> user.live.createEmpty("live" + ++counter, 4096));
    addRule(
        STRANGER,
        "LiveImages.create(CloneRequest)",
        user ->
            assertThatThrownBy(() ->
                    user.live.create(
                        new CloneRequest("live" + ++counter, SECRET, null, null, Durability.LOCAL)))
                .hasMessageContaining("only in a cluster"));
    addRule(
        READER,
        "LiveImages.createTemporary(String,ImageReference,Integer,Long)",
        user -> user.images().createTemporary("temporary", SECRET, null, null).close());
    addRule(
        READER,
        "LiveImages.createTemporary(String,ImageReference,Long)",
        user -> {
          try (TemporaryImage temporary =
              user.images().createTemporary("temporary", SECRET, null)) {
            assertThat(temporary.name()).isNotEmpty();
          }
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.open(String)",
        user -> {
          user.images().open("machine").close();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.openForServer(String)",
        user -> {
          user.images().openForServer("machine").close();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.beginEdit(String,ImageReference[])",
        user -> {
          user.images().beginEdit("machine");
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.beginEdit(String,VersionTrust,ImageReference[])",
        user -> {
          user.images().beginEdit("machine", VersionTrust.UNKNOWN);
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.failEdit(String,String)",
        user -> {
          user.images().failEdit("machine", "damage");
          user.images().open("machine").close();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.beforeEachCommit(String,IoAction)",
        user -> {
          user.images().beforeEachCommit("machine", () -> {});
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.distrust(String)",
        user -> user.images().distrust("machine"));
    addRule(STRANGER, "LiveImages.observe(Supplier)", user -> user.images().observe(List::of));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.openForNode(LiveRecord)",
        user -> {
          user.images()
              .openForNode(new LiveRecord(machineId(), "machine", "", 0, null, 0, null))
              .close();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.commitPrivately(List)",
        user -> {
          user.images().commitPrivately(List.of("machine"));
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.commit(String,CommitRequest,Progress)",
        user ->
            user.live.commit("machine", new CommitRequest(null, null, null, false), NO_PROGRESS));
    addRule(
        WRITER,
        "LiveImages.commit(String,CommitRequest,Progress)",
        user ->
            user.live.commit(
                modifiedLiveImage(), new CommitRequest("secret", null, null, false), NO_PROGRESS));
    addRule(
        WRITER,
        "LiveImages.commit(String,CommitRequest,Progress,Closeable)",
        user ->
            user.images()
                .commit(
                    modifiedLiveImage(),
                    new CommitRequest("secret", null, null, false),
                    NO_PROGRESS,
                    () -> {}));
    addRule(
        WRITER,
        "LiveImages.commit(String,String,String,Progress)",
        user -> user.images().commit(modifiedLiveImage(), "secret", null, NO_PROGRESS));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.resize(String,long)",
        user -> {
          user.live.resize("machine", user.live.find("machine").virtualBytes() + 1);
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.takeOver(TakeOverRequest)",
        user -> takeOver(() -> user.live.takeOver("machine")));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.takeOver(String,String)",
        user -> takeOver(() -> user.images().takeOver("machine", machineMark())));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.discard(DiscardRequest)",
        user -> {
          user.live.discard("machine");
          createOwnersLiveImage();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.discard(String,String)",
        user -> {
          user.images().discard("machine", machineMark());
          createOwnersLiveImage();
          return null;
        });
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.takeOver(TakeOverRequest)",
        user ->
            takeOver(() -> user.live.takeOver(new TakeOverRequest("machine", /* force= */ true))));
    addRule(
        OWNER,
        Denial.NOT_FOUND,
        "LiveImages.discard(DiscardRequest)",
        user -> {
          user.live.discard(new DiscardRequest("machine", /* force= */ true));
          createOwnersLiveImage();
          return null;
        });
    addRule(STRANGER, "LiveImages.commitOnClose(Consumer)", user -> {});
    addRule(STRANGER, "LiveImages.close()", user -> {});
  }

  /** Every user has an account, with a password and tokens of their own. */
  private void addAccountRules() {
    addRule(STRANGER, "Accounts.accounts()", user -> user.accounts.accounts());
    addRule(
        ADMINISTRATOR, Denial.FILTERED, "Accounts.accounts()", user -> user.accounts.accounts());
    addRule(
        ADMINISTRATOR,
        "Accounts.addAccount(Account,String)",
        user -> user.accounts.addAccount(new Account("new" + ++counter, Set.of(), false), null));
    addRule(
        ADMINISTRATOR,
        "Accounts.changeAccount(Account)",
        user -> user.accounts.changeAccount(new Account("other.test", Set.of("web"), false)));
    addRule(
        ADMINISTRATOR,
        "Accounts.removeAccount(String)",
        user -> {
          user.accounts.removeAccount("other.test");
          addOther();
        });
    addRule(
        ADMINISTRATOR,
        "Accounts.setPassword(String,String,String)",
        user -> user.accounts.setPassword("other.test", null, "a longer one"));
    addRule(STRANGER, "Accounts.tokens()", user -> user.accounts.tokens());
    addRule(
        ADMINISTRATOR,
        "Accounts.createToken(TokenRequest)",
        user ->
            user.accounts.createToken(
                new TokenRequest("other.test", "", TokenRights.READ, Set.of(), null)));
    addRule(
        ADMINISTRATOR,
        Denial.NOT_FOUND,
        "Accounts.revokeToken(String)",
        user -> {
          user.accounts.revokeToken(tokenOfOther());
          return null;
        });
    addRule(STRANGER, "Accounts.close()", user -> {});
  }

  /** The same library over the network, authenticated by a token. */
  private LibraryServices byToken(Role role) throws IOException {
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

  private static final class NoOpScanner implements ContentScanner {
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
  private static SearchQuery secretWordQuery() {
    return new SearchQuery(null, null, null, true, false, FileConditions.NONE, "secret");
  }

  private static PathReference path(String text) throws IOException {
    return PathReference.parse(text);
  }

  private Path newDirectory() throws IOException {
    return Files.createDirectory(home.resolve("directory" + ++counter));
  }

  /** Bytes that the store does not have. */
  private byte[] newBlock() {
    byte[] block = BLOCK.clone();
    block[0] = (byte) ++counter;
    block[1] = (byte) (counter >> 8);
    return block;
  }

  private Path newFile() throws IOException {
    byte[] block = newBlock();
    return Files.write(home.resolve("file" + counter), block);
  }

  private int newVersion() throws IOException {
    return newVersion(newFile());
  }

  /** Leaves the default as it is. Unlike a candidate, a withdrawn version is visible to readers. */
  private int newVersion(Path file) throws IOException {
    int current = administrator.image("secret").defaultVersion();
    int version = administrator.checkIn(request(file, "secret"), NO_PROGRESS).version();
    administrator.setDefault("secret", version);
    administrator.setDefault("secret", current);
    return version;
  }

  private String id() throws IOException {
    return administrator.show(SECRET).summary().id();
  }

  private static CheckInRequest request(@Nullable Path file, String name) {
    return CheckInRequest.builder(name).file(file).build();
  }

  /** A disk that may differ anywhere. */
  private ChangedDisk changedDisk(@Nullable String base) {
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
  private String modifiedLiveImage() throws IOException {
    String name = "live" + ++counter;
    try (LocalServices library = administrator.forUser(caller);
        LiveImages live = new LiveImages(library)) {
      live.createEmpty(name, BLOCK.length);
      try (WritableDisk disk = live.open(name)) {
        disk.write(0, newBlock(), 0, BLOCK.length);
        disk.flush();
      }
    }
    return name;
  }

  /** A single-host store refuses a takeover, but only after checking permissions. */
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

  private static Object publish(LibraryServices library) throws IOException {
    return library
        .publishing()
        .publish(new PublishService.Request(SECRET, false, 0, false), NO_PROGRESS);
  }

  private String machineMark() throws IOException {
    return new LiveStates(administrator).find("machine").mark();
  }

  private long machineId() throws IOException {
    return new LiveStates(administrator).find("machine").record().id();
  }

  private void createOwnersLiveImage() throws IOException {
    try (LocalServices library = administrator.forUser(OWNER.principal());
        LiveImages live = new LiveImages(library)) {
      live.create("machine", SECRET, null, null);
    }
  }

  @BeforeAll
  void serve() throws Exception {
    administrator = LocalServices.of(Libraries.create(home.resolve("store"), 65536));
    try (Library owner = Libraries.forUser(administrator, OWNER.principal())) {
      CheckInRequest first = request(image("secret"), "secret").withFileKept();
      owner.checkIn(first.toBuilder().notes(List.of("a note")).build(), NO_PROGRESS);
      owner.setDefault("secret", 1);
      owner.checkIn(request(image("open"), "open").withDerivedFrom(SECRET), NO_PROGRESS);
      owner.changeAccess("open", List.of(new AccessGrant("@everybody", AccessRight.ADMIN)));
      owner.changeAccess(
          "secret",
          List.of(
              new AccessGrant("reader.test", AccessRight.READ),
              new AccessGrant("writer.test", AccessRight.WRITE)));
      owner.remove(new ImageReference("secret", newVersion()), false);
    }
    administrator.indexText(1 << 20, NO_PROGRESS);
    createOwnersLiveImage();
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
    addReadRules();
    addDiskRules();
    addTransferRules();
    addCacheRules();
    addBackupRules();
    addWriteRules();
    addReleaseRules();
    addStoreRules();
    addLiveImageRules();
    addAccountRules();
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
  void stop() throws IOException {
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
  void everyOperationHasARule() {
    Set<String> operations = new TreeSet<>();
    for (Class<?> service : List.of(Library.class, LiveImages.class, Accounts.class)) {
      Stream.of(service.getDeclaredMethods())
          .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
          .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isDefault())
          .forEach(method -> operations.add(key(method)));
    }
    RULES.forEach(rule -> operations.remove(rule.operation));
    assertThat(operations).as("operations without an access rule").isEmpty();
  }

  /** The other tests show that the rules hold. */
  @Test
  void everyRemoteOperationDeclaresThePermissionOfItsStrictestRule() {
    for (Operation operation : Operations.all()) {
      Role declared =
          switch (operation.needs()) {
            case NONE -> STRANGER;
            case READ -> READER;
            case WRITE -> WRITER;
            case OWNER -> OWNER;
            case ADMINISTRATOR -> ADMINISTRATOR;
          };
      assertThat(
              RULES.stream()
                  .filter(rule -> rule.operation.equals(key(operation)))
                  .map(Rule::minimumRole)
                  .max(Comparator.naturalOrder()))
          .as("the rule for " + key(operation))
          .contains(declared);
    }
  }

  private static String key(Operation operation) {
    return key(operation.method())
        .replace("LiveService.", "LiveImages.")
        .replace("AccountService.", "Accounts.");
  }

  /** The new owner and the group see the image. The command of the old owner succeeds. */
  @Test
  void sharesAnImageWithAGroupAndTransfersOwnership() throws IOException {
    caller = OWNER.principal();
    Library remote = RemoteLibrary.open(home.resolve("socket"));
    remote.checkIn(request(newFile(), "given"), NO_PROGRESS);
    String store = "--store=unix:" + home.resolve("socket");
    String[] transferOwnership = {
      store,
      "access",
      "given",
      "--grant",
      "@domain users:read",
      "--owner",
      "stranger.test",
      "--force"
    };
    assertThat(Run.good(home, transferOwnership).text())
        .containsSubsequence("stranger.test", "owner", "@domain users", "read");
    assertThat(remote.list()).extracting("name").doesNotContain("given");
    caller = new Principal("colleague", Set.of("domain users"), false);
    assertThat(remote.list()).extracting("name").contains("given");
  }

  /** Otherwise users could discover each other's live images by probing names. */
  @Test
  void liveImageNamesArePerUser() throws IOException {
    // Other tests leave live images of the roles' users behind.
    Principal newcomer = new Principal("newcomer.test", Set.of(), false);
    try (LocalServices library = administrator.forUser(newcomer);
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

  /** Only administrators can update the index themselves. */
  @Test
  void tellsUsersThatTheServerWillUpdateTheTextIndex() throws IOException {
    caller = WRITER.principal();
    newVersion();
    String store = "--store=unix:" + home.resolve("socket");
    assertThat(Run.good(home, store, "search", "--text", "secret", "--allow-incomplete").err())
        .contains("the server will update the full-text index shortly");
  }

  @Test
  void inventoryDropsImagesThatTheUserCannotRead() throws IOException {
    Path tables = newDirectory();
    String[] inventory = {
      "--store=unix:" + home.resolve("socket"), "inventory", tables.toString(), "--allow-incomplete"
    };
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

  @Test
  void aReadableVersionDoesNotOpenThePartsOfAnother() throws IOException {
    caller = STRANGER.principal();
    List<String> open = List.of(administrator.show(OPEN).summary().id());
    String secret = id();
    try (LibraryServices remote = RemoteLibrary.open(home.resolve("socket"))) {
      assertThatThrownBy(() ->
              remote
                  .edits()
                  .sendParts(open, List.of(secret), true, 1, OutputStream.nullOutputStream()))
          .hasMessageContaining("outside its versions");
      List<String> both = List.of(open.getFirst(), secret);
      assertThatThrownBy(() ->
              remote.edits().sendParts(open, both, true, 1 << 20, OutputStream.nullOutputStream()))
          .hasMessageContaining("outside its versions");
    }
  }

  /** The image 'open' is derived from 'secret'. */
  @Test
  void layeredCheckOutOmitsUnreadableAncestors() throws IOException {
    caller = STRANGER.principal();
    Path layers = newDirectory();
    String store = "--store=unix:" + home.resolve("socket");
    Run.good(home, store, "checkout", "open", layers.toString(), "--layers");
    assertThat(layers.resolve("open@1.qcow2")).exists();
    assertThat(layers.resolve("secret@1.qcow2")).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource
  void everyOperationChecksPermissions(Role role) throws IOException {
    caller = role.principal();
    Set<String> served =
        Operations.all().stream().map(OperationRightsTest::key).collect(Collectors.toSet());
    List<User> remote = new ArrayList<>();
    for (LibraryServices client :
        List.of(RemoteLibrary.open(home.resolve("socket")), byToken(role))) {
      remote.add(new User(client, LiveService.of(client), Accounts.of(client)));
    }
    List<String> violations = new ArrayList<>();
    for (Rule rule : RULES) {
      if (served.contains(rule.operation)) {
        for (User user : remote) {
          checkAccess(rule, role, user, violations);
        }
      } else {
        try (LocalServices library = administrator.forUser(caller);
            LiveImages live = new LiveImages(library);
            AccountService accounts = Accounts.of(library)) {
          checkAccess(rule, role, new User(library, live, accounts), violations);
        }
      }
    }
    assertThat(violations).isEmpty();
  }

  /** This holds even for an administrator's token. */
  @Test
  void readTokenAllowsNoChanges() throws IOException {
    assertThat(allowedOperations(WRITER, new AtMost(AccessRight.READ, Set.of()))).isEmpty();
  }

  /** As the help of {@code token create} says. */
  @Test
  void writeTokenOnlyAddsVersions() throws IOException {
    assertThat(allowedOperations(WRITER, new AtMost(AccessRight.WRITE, Set.of())))
        .containsExactlyInAnyOrder(
            "Library.checkIn(CheckInRequest,Progress)",
            "Library.checkIn(GivenImage,CheckInRequest,Progress)",
            "Library.checkIn(ChangedDisk,CheckInRequest,Progress)",
            "BackupRecords.report(BackupAttempt)",
            "ReleaseService.changeable()",
            "ReleaseService.holdDefault(String)",
            "EditService.requireCheckIn(String)",
            "EditService.checkInChanges(GivenMachine,CheckInRequest,Progress)",
            "Library.checkIn(GivenMachine,CheckInRequest,Progress)",
            "Transfer.finish(SentVersion,List,String,Progress)",
            "Transfer.finishKeepingDefault(SentVersion,List,String,Progress)");
  }

  @Test
  void releaseTokenAlsoChoosesDefaultVersions() throws IOException {
    List<String> allowed = allowedOperations(WRITER, new AtMost(AccessRight.WRITE, Set.of(), true));
    allowed.removeAll(allowedOperations(WRITER, new AtMost(AccessRight.WRITE, Set.of())));
    assertThat(allowed)
        .containsExactlyInAnyOrder(
            "Library.setDefault(String,int)",
            "Library.unsetDefault(String)",
            "ReleaseService.saveOptions(String,Change)",
            "ReleaseService.requireRelease(String)",
            "ReleaseService.release(Release)",
            "ReleaseService.discard(ImageReference)",
            "ReleaseService.recordAttempt(String,PatchAttempt)",
            "ReleaseService.recordEvidence(String,String,byte[])",
            "Transfer.adoptOptions(String,ImageOptions)");
    assertThat(allowedOperations(READER, new AtMost(AccessRight.WRITE, Set.of("open"), true)))
        .isEmpty();
  }

  @Test
  void imageScopedTokenCannotSeeOtherImages() throws IOException {
    assertThat(allowedOperations(READER, new AtMost(AccessRight.ADMIN, Set.of("open")))).isEmpty();
  }

  /**
   * Of the operations that need at least this role, those that an administrator's restricted token
   * allows.
   */
  private List<String> allowedOperations(Role from, AtMost atMost) throws IOException {
    caller = new Principal("owner.test", Set.of(), true, atMost);
    List<String> allowed = new ArrayList<>();
    try (LocalServices library = administrator.forUser(caller);
        LiveImages live = new LiveImages(library);
        AccountService accounts = Accounts.of(library)) {
      for (Rule rule : RULES) {
        if (rule.minimumRole.compareTo(from) < 0) {
          continue;
        }
        try {
          String result = String.valueOf(rule.action.run(new User(library, live, accounts)));
          if (rule.denial != Denial.FILTERED || result.contains("secret")) {
            allowed.add(rule.operation);
          }
        } catch (LibraryException e) {
          // refused
        }
      }
    }
    return allowed;
  }

  private static void checkAccess(Rule rule, Role role, User user, List<String> violations) {
    boolean isAllowed = role.compareTo(rule.minimumRole) >= 0;
    String outcome;
    try {
      String result = String.valueOf(rule.action.run(user));
      boolean sees = result.contains("secret");
      outcome = rule.denial == Denial.FILTERED && !sees ? "nothing of it" : "done";
    } catch (NotAllowedException e) {
      outcome =
          String.valueOf(e.getMessage()).contains("administrators")
              ? "for administrators"
              : "no right";
    } catch (LibraryException e) {
      outcome =
          String.valueOf(e.getMessage())
                  .matches(
                      "(there is no |no image or version matches |no backups found |(account|token)"
                          + " \\S+ not found|the name .* belongs to|the store has no ).*")
              ? "there is none"
              : e.toString();
    } catch (IOException | RuntimeException e) {
      outcome = e + " " + Arrays.asList(e.getStackTrace()).subList(0, 3);
    }
    String expected =
        isAllowed
            ? "done"
            : switch (rule.denial) {
              case MISSING_PERMISSION -> role == STRANGER ? "there is none" : "no right";
              case NOT_FOUND -> "there is none";
              case ADMIN_ONLY -> "for administrators";
              case FILTERED -> "nothing of it";
            };
    if (!outcome.equals(expected)) {
      violations.add(rule.operation + ": " + outcome + ", not " + expected);
    }
  }
}
