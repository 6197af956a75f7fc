package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads live images' files, so long lists should query only the rows shown. Thread-safe. */
public final class LiveStates {
  /** A host that reports at all does so several times within this period. */
  private static final Duration FRESH = Duration.ofSeconds(30);

  private final LibraryServices library;
  private final LiveDirectory directory;

  public LiveStates(LibraryServices library) {
    this.library = library;
    this.directory = new LiveDirectory(library.directory());
  }

  /** Throws {@code NotFoundException} if the user has no such live image. */
  public LiveState find(String name) throws IOException {
    return of(library.liveRecords().find(name));
  }

  public LiveState of(LiveRecord live) throws IOException {
    return of(List.of(live)).getFirst();
  }

  /** Asks once for the reports of their hosts. */
  public List<LiveState> of(List<LiveRecord> records) throws IOException {
    Map<String, OverlayReports.Report> reported = new HashMap<>();
    OverlayReports reports = library.liveRecords().reports();
    if (reports != null) {
      for (OverlayReports.Report report :
          reports.read(records.stream().map(LiveRecord::id).toList())) {
        reported.put(report.host() + "/" + report.overlay().live(), report);
      }
    }
    List<List<LiveRecord>> groups =
        library.liveRecords().host() == null ? List.of() : library.liveRecords().groups();
    Set<String> unstopped =
        records.stream().anyMatch(LiveStates::isGone) ? unstoppedNodes() : Set.of();
    AbsentUsers users = new AbsentUsers(library);
    Map<Long, LiveDurability> durabilities = LiveDurability.of(library.liveRecords(), records);
    List<LiveState> states = new ArrayList<>();
    for (LiveRecord live : records) {
      LiveRecord.Home home = live.home();
      OverlayReports.Report report =
          home == null ? null : reported.get(home.id() + "/" + live.id());
      boolean isVoid =
          report != null
              && report.overlay().bytes() == 0
              && isGone(live)
              && unstopped.contains(report.host());
      states.add(
          new LiveState(
              live,
              describe(
                  live,
                  isVoid ? null : report,
                  LiveRecords.othersOf(live, groups),
                  users,
                  durabilities.get(live.id()))));
    }
    return states;
  }

  private static boolean isGone(LiveRecord live) {
    return live.home() != null && live.home().state() == LiveRecord.State.GONE;
  }

  /** The hosts that may have started VMs since their last report, as only a node can. */
  private Set<String> unstoppedNodes() throws IOException {
    StoreHost host = library.liveRecords().host();
    return host == null
        ? Set.of()
        : host.nodes().stream()
            .filter(node -> node.isNode() && !node.isStopped())
            .map(StoreNode::id)
            .collect(Collectors.toSet());
  }

  /**
   * Whether another host has reported its live images as unused and fully committed, and has no
   * node, or one that stopped in order.
   */
  public boolean isVouchedFor(List<LiveRecord> disks) throws IOException {
    Set<String> unstopped = unstoppedNodes();
    for (LiveRecord live : disks) {
      LiveRecord.Home home = live.home();
      if (home == null
          || live.isHere()
          || home.state() == LiveRecord.State.OPEN
          || unstopped.contains(home.id())) {
        return false;
      }
    }
    return of(disks).stream().noneMatch(state -> state.image().mayHaveWrites());
  }

  /** Whether a process on any host has it open, or a client may reconnect to it. */
  public boolean isOpen(LiveRecord live) throws IOException {
    return usedBy(live, new AbsentUsers(library)) != null;
  }

  private LiveImage describe(
      LiveRecord live,
      OverlayReports.@Nullable Report report,
      List<LiveRecord> others,
      AbsentUsers users,
      @Nullable LiveDurability durability)
      throws IOException {
    LiveRecord.Base base = live.base();
    LiveRecord.Home home = live.home();
    boolean running = VmMarker.isRunning(directory.of(live));
    long bytes = 0;
    LiveWrites writes = null;
    if (live.isHere() && directory.exists(live)) {
      bytes = LayeredDisk.writtenBytes(directory.layers(live));
      writes = home == null ? null : new LiveWrites(ageSeconds(live, report), null, false);
    } else if (home != null && report != null && isUsable(live, home.state(), report)) {
      bytes = report.overlay().bytes();
      writes = new LiveWrites(ageSeconds(live, report), report.silence().toSeconds(), false);
    }
    return new LiveImage(
        live.name(),
        base == null || !base.hasVersion() ? null : base.name(),
        sizeOf(live),
        bytes,
        usedBy(live, users),
        home == null ? null : home.host(),
        home != null && home.state() == LiveRecord.State.GONE,
        running,
        LiveVm.of(directory.of(live), running, LiveSeal.of(library)),
        writes,
        base == null || base.changes() == null ? null : base.changes().time(),
        others.stream().map(LiveRecord::name).toList(),
        durability);
  }

  private static @Nullable Long ageSeconds(
      LiveRecord live, OverlayReports.@Nullable Report report) {
    return report == null
            || report.overlay().bytes() == 0
            || report.overlay().firstLayer() < live.firstLayer()
        ? null
        : report.overlay().age().toSeconds();
  }

  /** A report of no writes says nothing if a process may have written since, without reporting. */
  private static boolean isUsable(
      LiveRecord live, LiveRecord.State state, OverlayReports.Report report) {
    OverlayReports.Overlay overlay = report.overlay();
    boolean isCurrent =
        overlay.isOpen() == (state == LiveRecord.State.OPEN)
            && (state == LiveRecord.State.GONE || report.silence().compareTo(FRESH) <= 0);
    return overlay.firstLayer() >= live.firstLayer() && (overlay.bytes() > 0 || isCurrent);
  }

  /** It may have grown since the record was written. */
  private long sizeOf(LiveRecord live) throws IOException {
    try {
      return live.isHere()
          ? LayeredDisk.size(directory.layers(live), live.firstLayer())
          : live.virtualBytes();
    } catch (NoSuchFileException e) {
      return live.virtualBytes(); // the overlay was deleted, or a commit is finishing
    }
  }

  private @Nullable String usedBy(LiveRecord live, AbsentUsers users) throws IOException {
    LiveRecord.Home home = live.home();
    if (home != null && home.state() == LiveRecord.State.OPEN) {
      return "a process on that host";
    }
    Owner owner = LiveLock.owner(directory.of(live));
    return owner == null ? users.of(live) : owner.toString();
  }
}
