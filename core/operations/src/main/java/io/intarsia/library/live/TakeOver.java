package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange.LiveGrouped;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.LiveHost;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord.Home;
import io.intarsia.library.live.LiveRecords.Preparation;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the records that move a VM's disks to this host. Requires the commit lock. */
final class TakeOver {
  private final Workspace workspace;
  private final Catalog catalog;
  private final @Nullable Move move;
  private final LiveHosts hosts;
  private final Set<String> keptNames = new HashSet<>();

  /** The move is null if writes may be left behind. */
  TakeOver(Workspace workspace, Catalog catalog, @Nullable Move move) {
    this.workspace = workspace;
    this.catalog = catalog;
    this.move = move;
    this.hosts = new LiveHosts(workspace, catalog);
  }

  /** The records of kind 19 come first, in the order of the disks. */
  List<VersionRecord> of(List<MovedDisk> disks, boolean hasJournal, Preparation preparation)
      throws IOException {
    List<LiveEntry> entries = requireMovable(disks.stream().map(MovedDisk::live).toList());
    // Beside a disk with a base, an empty one was still empty at the VM's last commit.
    if (move == null && !hasJournal && entries.stream().allMatch(live -> live.base() == null)) {
      throw new LibraryException(
          "cannot take over the live image '%s': it was created empty and never committed, so all of its data is on host %s"
              .formatted(entries.getFirst().name(), hostName(entries.getFirst())));
    }
    List<VersionRecord> records = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      LiveEntry live = entries.get(i);
      byte[] key = StoredLiveRecords.newKey(workspace);
      ids.add(catalog.lastRecord() + 1 + i);
      preparation.prepare(ids.getLast(), Math.max(size(live), disks.get(i).bytes()), key);
      records.add(record(live, key));
    }
    if (ids.size() > 1
        && OlderNodesException.find(workspace.location().host(), catalog).isEmpty()) {
      records.add(VersionRecord.of(new LiveGrouped(ids)));
    }
    return records;
  }

  /** May also be called without the commit lock, to refuse early. */
  List<LiveEntry> requireMovable(List<LiveRecord> disks) throws IOException {
    workspace.permissions().requireLiveImages();
    List<LiveEntry> entries = new ArrayList<>();
    for (LiveRecord disk : disks) {
      entries.add(requireMovable(disk));
    }
    requireWholeGroups(entries);
    return entries;
  }

  private LiveEntry requireMovable(LiveRecord seen) throws IOException {
    LiveEntry live = StoredLiveRecords.requirePresent(workspace.permissions(), catalog, seen);
    if (!LiveNames.of(workspace.permissions(), catalog).shown(live).equals(seen.name())) {
      throw new LibraryException(
          "another host has just taken over the live image '" + seen.name() + "'");
    }
    Home home = hosts.of(live);
    if (home == null || (home.state() == LiveRecord.State.HERE && move != Move.COMMITTED)) {
      throw new LibraryException(
          "the live image '" + live.name() + "' is already on this host; no takeover is needed");
    }
    if (home.state() == LiveRecord.State.OPEN && move != Move.HAND_OVER) {
      throw new LibraryException(
          "the live image '"
              + live.name()
              + "' is open on host "
              + home.host()
              + ": close it there first. If that host has just failed or stopped, try again in 30 seconds");
    }
    return live;
  }

  private void requireWholeGroups(List<LiveEntry> entries) throws IOException {
    List<Long> ids = entries.stream().map(LiveEntry::id).toList();
    for (List<Long> group : catalog.liveGroups()) {
      for (LiveEntry live : entries) {
        if (group.contains(live.id()) && !ids.containsAll(group)) {
          throw new LibraryException(
              "the live image '%s' cannot move without the other disks of its VM"
                  .formatted(live.name()));
        }
      }
    }
  }

  private VersionRecord record(LiveEntry live, byte[] key) throws IOException {
    String keptAs = freeName(keptName(live.name(), hostName(live)));
    LiveHost here = Objects.requireNonNull(LiveHosts.here(workspace));
    List<String> notes = move == null ? List.of() : move.notes(live.firstLayer());
    return VersionRecord.of(new LiveTakenOver(live.id(), keptAs, key, here), notes);
  }

  private String hostName(LiveEntry live) throws IOException {
    return Objects.requireNonNull(hosts.of(live)).host();
  }

  /** The disk may have grown before its last commit. */
  private long size(LiveEntry live) throws IOException {
    LiveBase base = live.base();
    if (base == null) {
      return live.virtualBytes();
    }
    StoredImage image = StoredImage.of(workspace.objects(), Fingerprint.read(base.manifest(), 0));
    return Math.max(live.virtualBytes(), image.disks().get(base.disk()).manifest().size());
  }

  /** The name under which a host keeps its writes to a live image that it has lost. */
  static String keptName(String name, String host) {
    return name.substring(0, Math.min(name.length(), 120))
        + "-"
        + host.replaceAll("[^A-Za-z0-9.-]", "-");
  }

  /** The name must not belong to an image either, since commits go to the image of that name. */
  private String freeName(String wanted) throws IOException {
    String name = wanted;
    for (int i = 2; isTaken(name) || !keptNames.add(name); i++) {
      name = wanted + "-" + i;
    }
    return name;
  }

  private boolean isTaken(String name) throws IOException {
    return catalog.image(name) != null
        || catalog.liveImages().stream().anyMatch(live -> live.name().equals(name));
  }
}
