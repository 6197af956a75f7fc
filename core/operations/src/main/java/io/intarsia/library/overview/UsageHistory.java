package io.intarsia.library.overview;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.index.IndexSegment;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;

/** A store's daily usage samples. Specified in docs/internals/formats/service.md. */
public final class UsageHistory {
  public static final String FILE = "usage";
  public static final EntryList<UsageSample> FORMAT =
      new EntryList<>(
          "usage samples",
          (sample, out) ->
              out.varint(sample.day().toEpochDay())
                  .varint(sample.storedBytes())
                  .varint(sample.freeBytes()),
          in -> new UsageSample(LocalDate.ofEpochDay(in.varint()), in.varint(), in.varint()));
  static final int MAX_SAMPLES = 400;

  /** The most records and packs that are measured for a new version. */
  private static final int FEW_FILES = 1000;

  private UsageHistory() {}

  /** Only the disk and the samples, which cost the same in a store of any size. */
  public static StoreUse withDisk(Workspace workspace) throws IOException {
    return new StoreUse(List.of(), StoreUse.Disk.of(workspace.location()), 0, read(workspace));
  }

  /** Oldest first; empty if unreadable, so that this never hides the state of a damaged store. */
  static List<UsageSample> read(Workspace workspace) {
    try {
      return FORMAT.decode(FILE, ServiceFiles.read(workspace, FILE));
    } catch (IOException e) {
      return List.of();
    }
  }

  /**
   * Like {@link #record}, for an operation that must not slow down as the store grows. Measuring
   * visits every file, so a large store is left to gc and the server.
   */
  public static void recordIfSmall(Workspace workspace) {
    try {
      long files = workspace.catalog().lastRecord();
      for (IndexSegment segment : workspace.store().parts().index().view().segments()) {
        files += segment.packCount();
      }
      if (files <= FEW_FILES) {
        record(workspace);
      }
    } catch (IOException e) {
      // the next operation tries again
    }
  }

  /** Takes today's sample, unless it exists. Never fails the operation that calls it. */
  public static void record(Workspace workspace) {
    try {
      LocalDate today = LocalDate.ofInstant(workspace.now(), ZoneOffset.UTC);
      if (workspace.isWritable()
          && read(workspace).stream().noneMatch(s -> s.day().equals(today))) {
        StoreUse.Disk disk = StoreUse.Disk.of(workspace.location());
        long storedBytes = workspace.location().storedBytes("");
        add(workspace, new UsageSample(today, storedBytes, disk == null ? 0 : disk.freeBytes()));
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot record the store's usage", e);
      // for example a full disk; the next operation tries again
    }
  }

  private static void add(Workspace workspace, UsageSample sample) throws IOException {
    ServiceFiles.changeOrBeginAnew(
        workspace,
        FILE,
        text -> {
          List<UsageSample> all = FORMAT.decode(FILE, text);
          all.removeIf(each -> each.day().equals(sample.day()));
          all.add(sample);
          all.sort(Comparator.comparing(UsageSample::day));
          return FORMAT.encode(all.subList(Math.max(0, all.size() - MAX_SAMPLES), all.size()));
        });
  }
}
