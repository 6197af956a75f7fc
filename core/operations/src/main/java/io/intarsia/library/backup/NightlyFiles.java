package io.intarsia.library.backup;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The runs of the nightly job. The latest runs of a host's jobs have their own file, because it is
 * rewritten every minute. Specified in docs/internals/formats/nightly.md.
 */
record NightlyFiles(Workspace workspace) {
  private static final String LATEST = "nightly-latest/";
  private static final String EARLIER = "nightly-earlier/";
  private static final String PARTIAL = "nightly-partial/";
  private static final EntryList<NightlyRun> LIST = StoredRun.LIST;
  private static final int MAX_EARLIER_RUNS = 34;
  private static final int MAX_FILE_BYTES = 2 << 20;
  private static final int MAX_JOBS = 32;
  private static final int MAX_LATEST_BYTES = 8 << 20;
  private static final int MAX_HOSTS_PER_USER = 1000;

  /** Checks that the run may be recorded, and returns the runs that its file holds. */
  private List<NightlyRun> prepare(String folder, NightlyRun run) throws IOException {
    workspace.requireWritable();
    workspace.permissions().requireSending();
    if (StoredRun.bytes(run) > MAX_FILE_BYTES) {
      throw new LibraryException("the record of the run is larger than 2 MiB");
    }
    List<NightlyRun> runs = read(folder + key(run));
    if (runs.isEmpty() && names(folder, ownPrefix()).size() >= MAX_HOSTS_PER_USER) {
      throw new LibraryException(
          "you have recorded runs on " + MAX_HOSTS_PER_USER + " hosts, which is the limit");
    }
    return runs;
  }

  private String key(NightlyRun run) {
    return ownPrefix() + hash(run.host());
  }

  private NightlyRun dated(NightlyRun run, List<NightlyRun> recorded) throws IOException {
    Instant now = workspace.now().truncatedTo(ChronoUnit.SECONDS);
    Instant started =
        recorded.stream().filter(run::isSameRun).map(NightlyRun::started).findFirst().orElse(now);
    return run.at(started, now);
  }

  void recordPartial(NightlyRun run) throws IOException {
    NightlyRun dated = dated(run.withoutLogs(), prepare(PARTIAL, run));
    List<NightlyRun> kept = run.state() == NightlyRun.State.RUNNING ? List.of(dated) : List.of();
    ServiceFiles.changeOrBeginAnew(workspace, PARTIAL + key(run), _ -> LIST.encode(kept));
  }

  void record(NightlyRun run) throws IOException {
    String key = key(run);
    List<NightlyRun> latest = prepare(LATEST, run);
    NightlyRun before = latest.isEmpty() ? null : latest.getFirst();
    if (before != null && !run.isSameRun(before)) {
      archive(EARLIER + key, before.killed());
    }
    List<NightlyRun> kept = new ArrayList<>(List.of(dated(run, latest)));
    long bytes = StoredRun.bytes(run);
    for (NightlyRun other : latest) {
      if (!run.supersedes(other)) {
        bytes += StoredRun.bytes(other);
        if (kept.size() < MAX_JOBS && bytes <= MAX_LATEST_BYTES) {
          kept.add(other.killed());
        }
      }
    }
    ServiceFiles.changeOrBeginAnew(workspace, LATEST + key, _ -> LIST.encode(kept));
  }

  /**
   * Moves a job from the latest runs to the earlier ones, where its successor finds its policy.
   *
   * @param job as {@code HOST:FILE}
   * @return whether there was such a job
   */
  boolean forget(String job) throws IOException {
    boolean isFound = false;
    for (String name : visible(LATEST)) {
      List<NightlyRun> runs = new ArrayList<>(read(name));
      var forgotten = runs.stream().filter(run -> run.qualifiedJob().equals(job)).toList();
      if (runs.removeAll(forgotten)) {
        workspace.permissions().requireSending();
        if (!name.startsWith(LATEST + ownPrefix())) {
          workspace.permissions().requireAdministrator();
        }
        NightlyRun last = forgotten.getFirst();
        String earlier = EARLIER + name.substring(LATEST.length());
        if (read(earlier).stream().noneMatch(last::isSameRun)) {
          archive(earlier, last.killed());
        }
        ServiceFiles.changeOrBeginAnew(workspace, name, _ -> LIST.encode(runs));
        isFound = true;
      }
    }
    return isFound;
  }

  void changeLatest(UnaryOperator<NightlyRun> change) throws IOException {
    for (String name : visible(LATEST)) {
      List<NightlyRun> before = read(name);
      List<NightlyRun> after = before.stream().map(change).toList();
      if (!after.equals(before)) {
        ServiceFiles.changeOrBeginAnew(workspace, name, _ -> LIST.encode(after));
      }
    }
  }

  private void archive(String name, NightlyRun run) throws IOException {
    List<NightlyRun> kept = new ArrayList<>(List.of(run));
    long bytes = StoredRun.bytes(run);
    for (NightlyRun older : read(name)) {
      bytes += StoredRun.bytes(older);
      if (!older.isSameRun(run) && kept.size() < MAX_EARLIER_RUNS && bytes <= MAX_FILE_BYTES) {
        kept.add(older);
      }
    }
    ServiceFiles.changeOrBeginAnew(workspace, name, _ -> LIST.encode(kept));
  }

  /** The latest run of each job that the user may see, without logs. */
  List<NightlyRun> latest() throws IOException {
    return runsIn(LATEST);
  }

  List<NightlyRun> partial() throws IOException {
    return runsIn(PARTIAL);
  }

  private List<NightlyRun> runsIn(String folder) throws IOException {
    List<NightlyRun> runs = new ArrayList<>();
    Instant now = workspace.now();
    for (String name : visible(folder)) {
      read(name).forEach(run -> runs.add(run.withoutLogs().checkedAt(now)));
    }
    runs.sort(
        Comparator.comparing(NightlyRun::host)
            .thenComparing(NightlyRun::started, Comparator.reverseOrder()));
    return runs;
  }

  /** A host's runs, newest first. */
  List<NightlyRun> history(String host) throws IOException {
    List<NightlyRun> runs = new ArrayList<>();
    for (String name : visible(LATEST)) {
      List<NightlyRun> latest = name.endsWith(hash(host)) ? read(name) : List.of();
      if (!latest.isEmpty()) {
        List<NightlyRun> all = new ArrayList<>();
        all.add(latest.getFirst().checkedAt(workspace.now()));
        all.addAll(read(EARLIER + name.substring(LATEST.length())));
        all.addAll(latest); // a job that runs rarely may have dropped out of the earlier runs
        Set<String> ids = new HashSet<>();
        all.stream().filter(run -> ids.add(run.id())).forEach(runs::add);
      }
    }
    for (String name : visible(EARLIER)) {
      if (name.endsWith(hash(host)) && read(LATEST + name.substring(EARLIER.length())).isEmpty()) {
        runs.addAll(read(name)); // all of these jobs are retired
      }
    }
    return runs;
  }

  /** A run names VMs and shows their logs, so a token for some images sees none. */
  private List<String> visible(String folder) throws IOException {
    ImagePermissions permissions = workspace.permissions();
    if (!permissions.principal().atMost().images().isEmpty()) {
      return List.of();
    }
    return names(folder, permissions.seesAll() ? "" : ownPrefix());
  }

  private List<String> names(String folder, String prefix) throws IOException {
    return ServiceFiles.list(workspace, folder).stream()
        .filter(name -> name.startsWith(folder + prefix))
        .toList();
  }

  private List<NightlyRun> read(String name) throws IOException {
    try {
      List<NightlyRun> runs = LIST.decode(name, ServiceFiles.read(workspace, name));
      return workspace.location().isMirror()
          ? runs.stream().map(MirroredRuns::finished).toList()
          : runs;
    } catch (DamagedException | InvalidObjectException e) {
      DebugLog.ignored("the record of the nightly runs is damaged", e);
      return List.of(); // the next run replaces the file
    }
  }

  private String ownPrefix() {
    return hash(workspace.permissions().principal().name()) + "-";
  }

  private static String hash(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(bytes, 0, bytes.length).toHex().substring(0, 24);
  }
}
