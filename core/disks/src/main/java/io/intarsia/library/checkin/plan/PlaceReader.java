package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Reads the places one by one. A failure in one does not affect the others. */
final class PlaceReader {
  /** The signatures of places that hold a partition table. */
  private static final String GPT = "gpt";

  private static final String MBR = "dos";

  private final PlanState state;
  private final Set<Junk> wanted;
  private final List<SpecialFiles.Nested> nested = new ArrayList<>();
  private final Map<Place, List<SpecialFiles.JunkFile>> junk = new HashMap<>();
  private final Map<Place, SwapSpace> swapSpaces = new HashMap<>();

  PlaceReader(PlanState state, Set<Junk> wanted) {
    this.state = state;
    this.wanted = wanted;
  }

  /** The nested file systems found so far. */
  List<SpecialFiles.Nested> nested() {
    return nested;
  }

  @Nullable SwapSpace swapSpace(Place place) {
    return swapSpaces.get(place);
  }

  List<SpecialFiles.JunkFile> junkOf(Place place) {
    return junk.getOrDefault(place, List.of());
  }

  /**
   * Identifies a partition or volume. A container takes precedence over any file system that it
   * shows, and counts as unread until {@link VolumeStack} has opened it.
   */
  PlacePlan probe(Place place, Member member) throws IOException {
    String container = container(member);
    return container != null ? unread(place, container) : probe(place, member.source());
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

  /** The table inside a place, or null. Boot sectors may have an entry for the place itself. */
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

  static PlacePlan unread(Place place, String signature) {
    return new PlacePlan(place, signature, null, signature + " is not read; stored as blocks");
  }

  /** Identifies the contents of a place that is no container, without listing files. */
  PlacePlan probe(Place place, ByteSource source) throws IOException {
    Optional<FileSystemReader> reader = FileSystems.recognise(source);
    if (reader.isPresent()) {
      return open(place, source, reader.get());
    }
    String signature = Signatures.name(source);
    if (isSwap(signature) && Signatures.isZfs(source)) {
      return unread(place, "zfs_member"); // creating a pool spares the header of a swap area
    }
    SwapSpace swap = SwapSpace.find(source);
    if (swap != null && isSwap(signature)) {
      swapSpaces.put(place, swap);
    }
    return signature == null || isSwap(signature)
        ? new PlacePlan(place, signature, null, null)
        : unread(place, signature);
  }

  private static boolean isSwap(@Nullable String signature) {
    return "swap".equals(signature) || "swsuspend".equals(signature);
  }

  /** Like {@link #probe}, for a file system in a file. */
  PlacePlan probeNested(SpecialFiles.Nested file) throws IOException {
    try {
      return probe(file.place(), file.around().open(file.inode()));
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      return new PlacePlan(file.place(), null, null, messageOf(e));
    }
  }

  private static PlacePlan open(Place place, ByteSource source, FileSystemReader reader)
      throws IOException {
    try {
      FileSystem fs = reader.open(source);
      PlacePlan.FilePlan files =
          new PlacePlan.FilePlan(fs, reader.version(), ContentOfInode.none(), 0);
      return new PlacePlan(place, fs.type(), files, null)
          .withGap(
              fs.hasUnappliedChanges()
                  ? new ListingGap(ListingGap.Cause.UNAPPLIED_CHANGES, "")
                  : null)
          .withGap(place instanceof Place.OfFile ? null : secondSignature(source, fs));
    } catch (MalformedException | UnsupportedException | OutOfRangeException | RuntimeException e) {
      return new PlacePlan(place, Signatures.name(source), null, messageOf(e));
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

  /** Lists all files that are not {@code kept}, and claims their bytes. */
  PlacePlan walk(PlacePlan opened, @Nullable KeptFiles kept, ExecutorService readers)
      throws IOException {
    PlacePlan.FilePlan files = opened.files();
    if (files == null) {
      return opened;
    }
    if (kept != null && kept.whole() != null) {
      for (KeptFiles.Nested file : kept.nested()) {
        Place.OfFile place = new Place.OfFile(opened.place(), file.path(), file.inode().size());
        add(new SpecialFiles.Nested(files.fileSystem(), file.inode(), place, file.files()));
      }
      PlacePlan.FilePlan all =
          new PlacePlan.FilePlan(
              files.fileSystem(), files.readerVersion(), files.contentOf(), kept.contents(), kept);
      return new PlacePlan(opened.place(), opened.signature(), all, kept.problem());
    }
    if (kept != null && kept.problem() != null) {
      return new PlacePlan(opened.place(), opened.signature(), null, kept.problem());
    }
    int claimsBefore = state.claims().size();
    int contentsBefore = state.contents().count();
    Place place = opened.place();
    try {
      Problems problems = new Problems();
      SpecialFiles special = new SpecialFiles(place, wanted, !(place instanceof Place.OfFile));
      FileSystemWalk walk =
          new FileSystemWalk(files.fileSystem(), place, state, special, problems, kept, readers);
      ContentOfInode contentOf = walk.walk();
      keep(place, special);
      PlacePlan.FilePlan listed =
          new PlacePlan.FilePlan(
              files.fileSystem(), files.readerVersion(), contentOf, walk.files(), kept);
      return new PlacePlan(place, opened.signature(), listed, null, opened.gaps())
          .withReadError(problems.summary());
    } catch (MalformedException
        | UnsupportedException
        | OutOfRangeException
        | TooLargeException
        | RuntimeException e) {
      state.claims().truncate(claimsBefore);
      state.contents().truncate(contentsBefore);
      return new PlacePlan(place, opened.signature(), null, messageOf(e));
    }
  }

  private void add(SpecialFiles.Nested file) {
    if (nested.size() < PlanLimits.MAX_NESTED) {
      nested.add(file);
    }
  }

  private void keep(Place place, SpecialFiles special) {
    special.nested().forEach(this::add);
    if (!special.junk().isEmpty()) {
      junk.put(place, special.junk());
    }
  }

  private static String messageOf(Exception e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }
}
