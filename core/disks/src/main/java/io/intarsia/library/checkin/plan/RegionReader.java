package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.signature.Containers;
import io.intarsia.formats.filesystem.signature.Signatures;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.formats.partition.PartitionTypes;
import io.intarsia.library.manifest.ListingGap;
import io.intarsia.library.view.SecondSignature;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Reads the regions one by one. A failure in one does not affect the others. */
final class RegionReader {
  /** The signatures of regions that hold a partition table. */
  private static final String GPT = "gpt";

  private static final String MBR = "dos";

  private final PlanState state;
  private final Set<Junk> wanted;
  private final List<SquashfsFiles.Nested> nested = new ArrayList<>();
  private final Map<DiskRegion, List<SpecialFiles.JunkFile>> junk = new HashMap<>();
  private final Map<DiskRegion, SwapSpace> swapSpaces = new HashMap<>();

  RegionReader(PlanState state, Set<Junk> wanted) {
    this.state = state;
    this.wanted = wanted;
  }

  /** The nested file systems found so far. */
  List<SquashfsFiles.Nested> nested() {
    return nested;
  }

  @Nullable SwapSpace swapSpace(DiskRegion region) {
    return swapSpaces.get(region);
  }

  List<SpecialFiles.JunkFile> junkOf(DiskRegion region) {
    return junk.getOrDefault(region, List.of());
  }

  /**
   * Identifies a partition or volume. A container takes precedence over any file system that it
   * shows, and counts as unread until {@link VolumeStack} has opened it.
   */
  RegionPlan probe(DiskRegion region, Member member) throws IOException {
    String container = container(member);
    return container != null ? unread(region, container) : probe(region, member.source());
  }

  private static @Nullable String container(Member member) throws IOException {
    ByteSource source = member.source();
    Partition partition = member.partition();
    String byType = partition == null ? null : PartitionTypes.container(partition.type());
    if (byType != null) {
      return byType;
    }
    Containers.Match match = Containers.find(source);
    PartitionTable table =
        partition != null && partition.number() == 0 ? null : nestedTable(source);
    if (match != null && (table == null || !table.covers(match.offset(), source.size()))) {
      return match.name();
    }
    // Either of a table and a signature may be stale. A volume is often reused as a VM's disk.
    boolean isPartitioned =
        table != null
            && (match != null
                || Signatures.name(source) == null
                || (partition == null
                    && !IsoDisks.isIso(source)
                    && PartitionTables.holdsSomethingKnown(source, table)));
    return table == null || !isPartitioned ? null : table.scheme().equals(GPT) ? GPT : MBR;
  }

  /** The table inside a region, or null. Boot sectors may have an entry for the region itself. */
  static @Nullable PartitionTable nestedTable(ByteSource source) throws IOException {
    PartitionTable table = PartitionTables.read(source);
    boolean isReal =
        (table.hasPartitions() || table.scheme().equals(GPT))
            && table.partitions().stream().allMatch(each -> each.offset() > 0);
    return isReal ? table : null;
  }

  static boolean isTable(@Nullable String signature) {
    return GPT.equals(signature) || MBR.equals(signature);
  }

  static RegionPlan unread(DiskRegion region, String signature) {
    return new RegionPlan(region, signature, null, signature + " is not read; stored as blocks");
  }

  /** Identifies the contents of a region that is no container, without listing files. */
  RegionPlan probe(DiskRegion region, ByteSource source) throws IOException {
    Optional<FileSystemReader> reader = FileSystems.recognise(source);
    if (reader.isPresent()) {
      return open(region, source, reader.get());
    }
    String signature = Signatures.name(source);
    if (isSwap(signature) && Signatures.isZfs(source)) {
      return unread(region, "zfs_member"); // creating a pool spares the header of a swap area
    }
    SwapSpace swap = SwapSpace.find(source);
    if (swap != null && isSwap(signature)) {
      swapSpaces.put(region, swap);
    }
    return signature == null || isSwap(signature)
        ? new RegionPlan(region, signature, null, null)
        : unread(region, signature);
  }

  private static boolean isSwap(@Nullable String signature) {
    return "swap".equals(signature) || "swsuspend".equals(signature);
  }

  /** Like {@link #probe}, for a file system in a file. */
  RegionPlan probeNested(SquashfsFiles.Nested file) throws IOException {
    if (file.kept() != null) {
      return new RegionPlan(file.region(), file.kept());
    }
    try {
      return probe(file.region(), file.around().open(Objects.requireNonNull(file.inode())));
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      return new RegionPlan(file.region(), null, null, messageOf(e));
    }
  }

  private static RegionPlan open(DiskRegion region, ByteSource source, FileSystemReader reader)
      throws IOException {
    try {
      FileSystem fs = reader.open(source);
      RegionPlan.FilePlan files =
          new RegionPlan.FilePlan(fs, reader.version(), ContentOfInode.none(), 0);
      return new RegionPlan(region, fs.type(), files, null)
          .withGap(
              fs.hasUnappliedChanges()
                  ? new ListingGap(ListingGap.Cause.UNAPPLIED_CHANGES, "")
                  : null)
          .withGap(region instanceof DiskRegion.OfFile ? null : secondSignature(source, fs));
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      DebugLog.event("cannot open a guest file system: {}", e);
      return new RegionPlan(region, Signatures.name(source), null, messageOf(e));
    }
  }

  /** This may read file data of a damaged base version, which must not cost the listing. */
  private static @Nullable ListingGap secondSignature(ByteSource source, FileSystem fs)
      throws IOException {
    try {
      return SecondSignature.find(source, fs.type());
    } catch (DamagedException | MissingChunkException e) {
      return null;
    }
  }

  /** Lists all files that are not {@code unchanged}, and claims their bytes. */
  RegionPlan walk(
      RegionPlan opened,
      @Nullable UnchangedFiles unchanged,
      NestedListings known,
      ExecutorService readers)
      throws IOException {
    RegionPlan.FilePlan files = opened.files();
    if (files == null) {
      return opened;
    }
    SquashfsFiles squashfs = new SquashfsFiles(files.fileSystem(), opened.region(), known);
    if (unchanged != null && unchanged.whole() != null) {
      squashfs.find(files.contentOf(), new Problems()).forEach(this::add);
      RegionPlan.FilePlan all =
          new RegionPlan.FilePlan(
              files.fileSystem(),
              files.readerVersion(),
              files.contentOf(),
              unchanged.contents(),
              unchanged);
      return new RegionPlan(opened.region(), opened.signature(), all, unchanged.problem());
    }
    if (unchanged != null && unchanged.problem() != null) {
      return new RegionPlan(opened.region(), opened.signature(), null, unchanged.problem());
    }
    int claimsBefore = state.claims().size();
    int contentsBefore = state.contents().count();
    DiskRegion region = opened.region();
    try {
      Problems problems = new Problems();
      SpecialFiles special = new SpecialFiles(region, wanted, squashfs);
      FileSystemWalk walk =
          new FileSystemWalk(
              files.fileSystem(), region, state, special, problems, unchanged, readers);
      ContentOfInode contentOf = walk.walk();
      squashfs.find(contentOf, problems).forEach(this::add);
      keep(region, special);
      RegionPlan.FilePlan listed =
          new RegionPlan.FilePlan(
              files.fileSystem(), files.readerVersion(), contentOf, walk.files(), unchanged);
      return new RegionPlan(region, opened.signature(), listed, null, opened.gaps())
          .withReadError(problems.summary());
    } catch (MalformedException
        | UnsupportedException
        | OutOfRangeException
        | TooLargeException
        | RuntimeException e) {
      DebugLog.event("cannot list a guest file system: {}", e);
      state.claims().truncate(claimsBefore);
      state.contents().truncate(contentsBefore);
      if (e instanceof TooLargeException
          && unchanged != null
          && files.fileSystem().snapshots() != null) {
        return walk(opened, null, known, readers); // only a full listing can leave snapshots out
      }
      return new RegionPlan(region, opened.signature(), null, messageOf(e));
    }
  }

  private void add(SquashfsFiles.Nested file) {
    if (nested.size() < PlanLimits.MAX_NESTED) {
      nested.add(file);
    }
  }

  private void keep(DiskRegion region, SpecialFiles special) {
    if (!special.junk().isEmpty()) {
      junk.put(region, special.junk());
    }
  }

  private static String messageOf(Exception e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }
}
