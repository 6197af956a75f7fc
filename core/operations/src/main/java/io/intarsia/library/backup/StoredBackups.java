package io.intarsia.library.backup;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Image;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The backup list of a store that is open in this process. Thread-safe. */
public record StoredBackups(Workspaces workspaces) implements BackupRecords {
  @Override
  public String storeId() throws IOException {
    return Store.header(workspaces.location()).id().substring(0, 8);
  }

  @Override
  public String locationId() throws IOException {
    if (workspaces.location().host() != null) {
      return "cluster"; // each of its hosts has a directory of its own
    }
    Path directory = workspaces.call(Workspace::directory);
    Object inode = Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    Path bootId = Path.of("/proc/sys/kernel/random/boot_id");
    String host = Files.isReadable(bootId) ? Files.readString(bootId) : "";
    return UUID.nameUUIDFromBytes((host + inode).getBytes(StandardCharsets.UTF_8)).toString();
  }

  @Override
  public boolean isEncrypted() throws IOException {
    return Store.header(workspaces.location()).isEncrypted();
  }

  @Override
  public boolean acceptsEncryptedSources() throws IOException {
    return isEncrypted()
        || workspaces.call(workspace -> workspace.store().settings().acceptsDecrypted());
  }

  @Override
  public void report(BackupAttempt attempt) throws IOException {
    workspaces.run(workspace -> {
      workspace.requireWritable();
      new BackupReport(workspace, attempt).run();
    });
  }

  @Override
  public void record(String image, BackupCheck check) throws IOException {
    workspaces.run(workspace -> new BackupChecks(workspace).record(image, check, true));
  }

  /** Records a verification that this process ran, even for a reader. It never fails. */
  public void recordVerified(String image, BackupCheck check, Progress progress) {
    try {
      workspaces.run(workspace -> new BackupChecks(workspace).record(image, check, false));
    } catch (IOException e) {
      progress.note(BackupCheck.NOT_RECORDED + e.getMessage());
    }
  }

  /**
   * Records a verification of the whole store. Damage may prevent that, so it never fails.
   *
   * @param damages for each damage found, the versions that it affects
   */
  public void recordAll(List<List<String>> damages, Instant start, Progress progress) {
    try {
      workspaces.run(workspace -> new BackupChecks(workspace).recordAll(damages, start));
    } catch (IOException e) {
      progress.note(BackupCheck.NOT_RECORDED + e.getMessage());
    }
  }

  @Override
  public List<BackupStatus> list() throws IOException {
    // In a mirror, the manifests would have to be downloaded, and may be archived.
    return list(/* isBrief= */ workspaces.location().isMirror());
  }

  /** Like {@link #list()}, but may omit the missing listings, which cost a read for each VM. */
  public static List<BackupStatus> listBriefly(BackupRecords backups) throws IOException {
    return backups instanceof StoredBackups stored
        ? stored.list(/* isBrief= */ true)
        : backups.list();
  }

  private List<BackupStatus> list(boolean isBrief) throws IOException {
    return workspaces.call(workspace -> {
      BackupFiles files = new BackupFiles(workspace);
      List<BackupEntry> entries = files.all();
      Map<String, List<BackupDetails>> details =
          files.details().stream().collect(Collectors.groupingBy(BackupDetails::uuid));
      List<BackupGaps> gaps = files.gaps();
      List<StoredCheck> allChecks = files.checks();
      var checks = allChecks.stream().collect(Collectors.groupingBy(StoredCheck::uuid));
      Instant now = workspace.now();
      DamageMarks marks = KnownDamage.of(workspace);
      List<NightlyRun> runs = new NightlyFiles(workspace).latest();
      return workspace.read(catalog -> {
        var view = new BackupView(workspace.permissions(), catalog);
        var copies = new OffsiteCopies(workspace, catalog, allChecks, marks);
        List<BackupStatus> list = new ArrayList<>();
        MissingListings listings = isBrief ? MissingListings.NONE : MissingListings.in(workspace);
        for (BackupEntry entry : entries) {
          if (view.maySee(entry)) {
            List<BackupDetails> own = details.getOrDefault(entry.uuid(), List.of());
            List<StoredCheck> ownChecks = checks.getOrDefault(entry.uuid(), List.of());
            list.add(
                view.status(entry, own, gaps, ownChecks, copies, listings, marks, catalog, now));
          }
        }
        runs.forEach(run -> list.replaceAll(run::applyTo));
        list.sort(Comparator.comparing(BackupStatus::vm).thenComparing(BackupStatus::uuid));
        return list;
      });
    });
  }

  @Override
  public void recordRun(NightlyRun run) throws IOException {
    workspaces.run(workspace -> new NightlyFiles(workspace).record(run));
  }

  @Override
  public void recordProgress(NightlyRun run) throws IOException {
    workspaces.run(workspace -> new NightlyFiles(workspace).recordPartial(run));
  }

  /** The runs of {@link #recordProgress} that have not ended, or were killed. */
  public List<NightlyRun> partialRuns() throws IOException {
    return workspaces.call(workspace -> new NightlyFiles(workspace).partial());
  }

  @Override
  public List<NightlyRun> latestRuns() throws IOException {
    return workspaces.call(workspace -> new NightlyFiles(workspace).latest());
  }

  @Override
  public List<NightlyRun> runsOn(String host) throws IOException {
    return workspaces.call(workspace -> new NightlyFiles(workspace).history(host));
  }

  @Override
  public List<MirrorStatus> mirrors() throws IOException {
    return workspaces.call(workspace ->
        workspace.permissions().seesAll() ? new MirrorStatuses(workspace).list() : List.of());
  }

  @Override
  public List<CopiedBackups> copies() throws IOException {
    return workspaces.call(workspace -> {
      List<StoredCheck> checks = new BackupFiles(workspace).checks();
      DamageMarks marks = KnownDamage.of(workspace);
      return workspace.read(catalog -> new OffsiteCopies(workspace, catalog, checks, marks).list());
    });
  }

  @Override
  public void recordCopies(String image, String destination, List<Integer> versions)
      throws IOException {
    workspaces.run(workspace -> new PushedCopies(workspace).record(image, destination, versions));
  }

  /** The attempts to back up some VMs of {@link #list}, in no particular order. */
  public Map<BackupStatus, List<BackupRun>> runs(List<BackupStatus> vms) throws IOException {
    var wanted = vms.stream().collect(Collectors.groupingBy(BackupStatus::uuid));
    return workspaces.call(workspace -> {
      CatalogSnapshot snapshot = workspace.snapshot();
      var view =
          new BackupView(
              workspace.permissions(), new ImagesById(workspace.catalog(), snapshot.images()));
      BackupFiles files = new BackupFiles(workspace);
      Map<String, List<BackupRun>> recorded = new HashMap<>();
      files.histories().forEach(each -> recorded.put(each.key(), each.runs()));
      Map<BackupStatus, List<BackupRun>> runs = new HashMap<>();
      for (BackupEntry entry : files.all()) {
        for (BackupStatus vm : wanted.getOrDefault(entry.uuid(), List.of())) {
          if (view.maySee(entry) && view.image(entry).name().equals(vm.image())) {
            runs.put(vm, view.runs(entry, recorded.getOrDefault(entry.key(), List.of()), snapshot));
          }
        }
      }
      return runs;
    });
  }

  /** What the guest showed in the latest boot test of a VM; null if that was not recorded. */
  public @Nullable BootOutput bootOutput(BackupStatus vm) throws IOException {
    List<BootOutput.Stored> stored =
        workspaces.call(workspace -> {
          Image image = workspace.catalog().image(vm.image());
          return image != null && workspace.permissions().maySee(image)
              ? new BackupFiles(workspace).bootOutput(image.id())
              : List.of();
        });
    BackupCheck test = vm.check(BackupCheck.Kind.BOOTED);
    return test == null || stored.isEmpty() || !stored.getFirst().time().equals(test.time())
        ? null
        : stored.getFirst().output();
  }

  @Override
  public void forget(String vm) throws IOException {
    workspaces.run(workspace -> forget(workspace, vm));
  }

  private static void forget(Workspace workspace, String vm) throws IOException {
    workspace.requireWritable();
    if (vm.contains(":/")) { // HOST:FILE; libvirt allows no slash in a VM's name
      if (!new NightlyFiles(workspace).forget(vm)) {
        throw new NoSuchVersionException(
            "there is no nightly job '"
                + vm
                + "'; specify a job of 'intarsia backups' as HOST:FILE");
      }
      return;
    }
    BackupFiles files = new BackupFiles(workspace);
    List<BackupEntry> all = files.all();
    BackupView view = new BackupView(workspace.permissions(), workspace.catalog());
    List<BackupEntry> matches = new ArrayList<>();
    for (BackupEntry entry : all) {
      if ((entry.vm().equals(vm) || entry.uuid().equalsIgnoreCase(vm)) && view.maySee(entry)) {
        workspace.permissions().require(AccessRight.ADMIN, view.image(entry));
        matches.add(entry);
      }
    }
    List<String> uuids = matches.stream().map(BackupEntry::uuid).distinct().sorted().toList();
    if (uuids.isEmpty()) {
      throw new NoSuchVersionException(
          "no backups found for VM '" + vm + "'; run 'intarsia backups' to list the VMs");
    }
    if (uuids.size() > 1) {
      throw new LibraryException(
          "several VMs are named '"
              + vm
              + "'; specify one of these UUIDs: "
              + String.join(", ", uuids));
    }
    files.change(uuids.getFirst(), entries -> entries.removeAll(matches));
    files.changeDetails(uuids.getFirst(), _ -> {});
    files.changeGaps(uuids.getFirst(), _ -> {});
    files.changeChecks(uuids.getFirst(), BackupCheck.Kind.VERIFIED, _ -> {});
    files.changeChecks(uuids.getFirst(), BackupCheck.Kind.OFFSITE_VERIFIED, _ -> {});
    files.changeHistories(uuids.getFirst(), _ -> {});
    for (BackupEntry entry : matches) {
      files.setBootOutput(entry, List.of());
    }
  }
}
