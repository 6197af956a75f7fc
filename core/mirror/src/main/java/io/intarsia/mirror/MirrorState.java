package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.spare.MirrorHistory;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a remote holds before an update: its listing, and copies of some of its small files. */
final class MirrorState {
  /** The depth of a pack. */
  static final int DEPTH = 3;

  /** More than one, because an interrupted plain copy leaves partial files. */
  static final int LAST_RECORDS = 8;

  private static final long MAX_SAMPLE_BYTES = 512 << 20;

  private final Remote remote;
  private final Snapshot snapshot;
  private final Path samples;
  private final boolean isBrief;
  private final Map<String, Long> files = new LinkedHashMap<>();
  private final Set<String> sampled = new HashSet<>();

  /**
   * Samples the header, the mutable files, and the first and last records.
   *
   * @param samples an empty directory
   * @param isBrief whether to read only what {@link Ancestry} needs
   */
  MirrorState(Remote remote, Snapshot snapshot, Path samples, boolean isBrief) throws IOException {
    this.remote = remote;
    this.snapshot = snapshot;
    this.samples = samples;
    this.isBrief = isBrief;
    if (isBrief && snapshot.hasLongHistory() && findsEndByName()) {
      return;
    }
    files.putAll(remote.list(DEPTH));
    boolean mayLag = remote.disks().isEmpty();
    if (mayLag) {
      // The files that decide whether this is a mirror, and whether it is ahead.
      List<String> decisive = new ArrayList<>(Layout.HEADERS);
      decisive.addAll(Layout.KEYS);
      decisive.addAll(List.of(Layout.LAST_RECORD, RecordFile.key(ownLastRecord() + 1)));
      lookUp(decisive);
    }
    if (isMirror()) {
      sample(Layout.select(files.keySet(), this::isAlwaysSampled), endRecords());
      if (mayLag) {
        long last = Math.min(finishedRecord(), ownLastRecord());
        lookUp(
            Layout.select(snapshot.records(), file -> RecordFile.number(file) <= last).reversed());
        sample(endRecords());
      }
    }
  }

  /** Avoids the long listings, provided that the records end with ours as the last update said. */
  private boolean findsEndByName() throws IOException {
    files.putAll(remote.listBriefly(DEPTH));
    sample(Layout.select(files.keySet(), this::isAlwaysSampled));
    long last = finishedRecord();
    if (last < 1 || last > ownLastRecord()) {
      return false;
    }
    lookUp(List.of(RecordFile.key(last), RecordFile.key(last + 1)));
    sample(List.of(RecordFile.key(last)));
    return hasSame(RecordFile.key(last)) && !has(RecordFile.key(last + 1));
  }

  private boolean isAlwaysSampled(String file) {
    return Layout.HEADERS.contains(file)
        || (isBrief ? Layout.KEYS.contains(file) : Layout.isMutable(file))
        || (!isBrief && file.equals(Checkpoint.HEAD))
        || ServicePaths.originalOf(file).equals(MirrorHistory.FILE)
        || file.equals(Layout.LAST_RECORD);
  }

  private void lookUp(List<String> wanted) throws IOException {
    files.putAll(
        remote.lookUp(
            wanted.stream().filter(file -> !has(file)).limit(Remote.MAX_LOOKUPS).toList()));
  }

  private void sample(List<String> some, List<String> others) throws IOException {
    List<String> all = new ArrayList<>(some);
    all.addAll(others);
    if (all.size() > Remote.MAX_LOOKUPS) {
      sample(others); // or rclone would list their folder too
    }
    sample(all);
  }

  /** Downloads the files that the mirror has, as far as they are readable and of a sane size. */
  void sample(Collection<String> wanted) throws IOException {
    List<String> added = new ArrayList<>();
    for (String file : wanted) {
      if (has(file) && sampled.add(file) && files.getOrDefault(file, 0L) <= MAX_SAMPLE_BYTES) {
        added.add(file);
      }
    }
    if (!added.isEmpty()) {
      remote.reader().download(added, samples, 16, Progress.none());
    }
  }

  Remote remote() {
    return remote;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** The listing. */
  Map<String, Long> files() {
    return files;
  }

  /** The directory that has the samples under their usual names. */
  Path samples() {
    return samples;
  }

  boolean has(String file) {
    return files.containsKey(file);
  }

  boolean hasSize(String file, long bytes) {
    return files.getOrDefault(file, Long.MIN_VALUE) == bytes;
  }

  /** Whether it looks like the mirror of some store, even one that has lost its header. */
  boolean isMirror() {
    return Layout.HEADERS.stream().anyMatch(this::has)
        || files.keySet().stream().anyMatch(Layout::isRecord);
  }

  /** The first record and the last ones. Re-encryption changes at least one of them. */
  List<String> endRecords() {
    List<String> records = Layout.select(files.keySet(), Layout::isRecord);
    List<String> ends = new ArrayList<>(records);
    if (ends.size() > LAST_RECORDS + 1) {
      ends.subList(1, ends.size() - LAST_RECORDS).clear();
    }
    return ends;
  }

  long ownLastRecord() {
    return snapshot.lastRecord();
  }

  /** The last record of the last update that finished; -1 if none is known to have. */
  long finishedRecord() throws IOException {
    String text = new String(bytes(Layout.LAST_RECORD), StandardCharsets.ISO_8859_1).strip();
    return text.matches("\\d{1,16}") ? Long.parseLong(text) : -1;
  }

  /** The content of a sample; empty if there is none, or it is too long for a small file. */
  byte[] bytes(String file) throws IOException {
    Path sample = samples.resolve(file);
    return Files.isRegularFile(sample) && Files.size(sample) <= 2 << 20
        ? Files.readAllBytes(sample)
        : new byte[0];
  }

  boolean isSampled(String file) {
    return sampled.contains(file);
  }

  /** Whether a sample equals the snapshot's file. */
  boolean hasSame(String file) throws IOException {
    Path sample = samples.resolve(file);
    Path own = snapshot.directoryWith(List.of(file)).resolve(file);
    return Files.exists(sample) && Files.exists(own) && Files.mismatch(sample, own) < 0;
  }
}
