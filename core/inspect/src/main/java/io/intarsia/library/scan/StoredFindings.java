package io.intarsia.library.scan;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.StatusRights;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored scan findings for the default version of each image, by scanner. Those of candidates
 * and of the previous default are kept too, and take effect if they become the default. The next
 * scan recreates a lost or damaged file. Thread-safe.
 */
public final class StoredFindings {
  private static final String FOLDER = "findings/";
  private static final int FILES = 32;

  private final Workspaces workspaces;

  public StoredFindings(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

  /**
   * Replaces the scanner's earlier results. Results are ignored for former default versions, and
   * where the user lacks the {@link StatusRights rights}.
   *
   * @param command the scanner's command; empty for a comparison with advisories
   */
  public void report(String command, List<ScanOutcome> outcomes) throws IOException {
    workspaces.run(workspace -> {
      if (workspace.isWritable()) {
        for (Map.Entry<String, Map<VersionId, ScanOutcome>> file :
            workspace.read(catalog -> byFile(workspace, catalog, outcomes)).entrySet()) {
          report(workspace, file.getKey(), command, file.getValue());
        }
      }
    });
  }

  private static Map<String, Map<VersionId, ScanOutcome>> byFile(
      Workspace workspace, Catalog catalog, List<ScanOutcome> outcomes) throws IOException {
    Map<String, Map<VersionId, ScanOutcome>> files = new TreeMap<>();
    for (ScanOutcome outcome : outcomes) {
      Image image = catalog.image(outcome.version().name());
      Integer number = outcome.version().version();
      Version version =
          image == null || number == null
              ? null
              : catalog.version(new VersionId(image.id(), number));
      if (image != null
          && version != null
          && workspace.permissions().mayAdd(image.name(), image.owner(), image.details())
          && StatusRights.mayChange(workspace, catalog, image, version)
          && (Objects.equals(image.defaultVersion(), version.id().number())
              || catalog.status(version.id()).state().wasNeverReleased())) {
        files.computeIfAbsent(file(image), _ -> new HashMap<>()).put(version.id(), outcome);
      }
    }
    return files;
  }

  private static void report(
      Workspace workspace, String file, String command, Map<VersionId, ScanOutcome> outcomes)
      throws IOException {
    Instant now = workspace.now();
    CatalogSnapshot snapshot = workspace.snapshot();
    int scanner = ScanOutcome.mark(command);
    Catalog catalog = workspace.catalog();
    ServiceFiles.changeOrBeginAnew(
        workspace,
        file,
        text -> {
          List<ScanEntry> entries = ScanEntry.LIST.decode(file, text);
          for (Map.Entry<VersionId, ScanOutcome> each : outcomes.entrySet()) {
            VersionId version = each.getKey();
            Image image = Objects.requireNonNull(catalog.image(version.imageId()));
            ScanHistory own = ScanHistory.of(catalog, image, scanner, entries);
            ScanEntry added =
                next(snapshot, own.before(version), version, command, each.getValue(), now);
            entries.removeAll(own.entries());
            entries.addAll(own.with(added));
          }
          String encoded = ScanEntry.LIST.encode(entries);
          if (encoded != null && encoded.length() > ServiceFiles.MAX_BYTES) {
            throw new LibraryException("the store's list of findings is full");
          }
          return encoded;
        });
  }

  private static ScanEntry next(
      CatalogSnapshot snapshot,
      @Nullable ScanEntry before,
      VersionId version,
      String command,
      ScanOutcome outcome,
      Instant now) {
    if (before != null
        && snapshot.isPresent(before.version())
        && before.outlasts(version, outcome)) {
      return before;
    }
    ScanOutcome merged = before == null ? outcome : before.carryOver(version, outcome);
    return ScanEntry.of(version, command, merged, now, before);
  }

  /** The findings in versions that exist and that the user may read, by image. */
  public List<ScanFindings> list() throws IOException {
    return workspaces.call(workspace -> {
      Map<String, Long> stamps = new TreeMap<>();
      for (String file : ServiceFiles.list(workspace, FOLDER)) {
        stamps.put(file, ServiceFiles.stamp(workspace, file));
      }
      return workspaces
          .reports()
          .get(workspace, ScanFindings.class, stamps, same -> list(same, stamps.keySet()));
    });
  }

  private static List<ScanFindings> list(Workspace workspace, Set<String> files)
      throws IOException {
    List<ScanEntry> entries = new ArrayList<>();
    for (String file : files) {
      try {
        entries.addAll(ScanEntry.LIST.decode(file, ServiceFiles.read(workspace, file)));
      } catch (DamagedException e) {
        throw new LibraryException(e.getMessage() + "; run 'intarsia scan --all' to rebuild it", e);
      }
    }

    CatalogSnapshot snapshot = workspace.snapshot();
    return workspace.read(
        catalog -> List.copyOf(visible(workspace.readable(catalog), snapshot, entries)));
  }

  private static List<ScanFindings> visible(
      ReadableVersions readable, CatalogSnapshot snapshot, List<ScanEntry> entries)
      throws IOException {
    Map<Long, List<ScanEntry>> byImage =
        entries.stream().collect(Collectors.groupingBy(entry -> entry.version().imageId()));
    List<ScanFindings> visible = new ArrayList<>();
    for (Image image : snapshot.images().values()) {
      for (ScanEntry entry :
          inEffect(readable.catalog(), image, byImage.getOrDefault(image.id(), List.of()))) {
        boolean isDefault = Objects.equals(image.defaultVersion(), entry.version().number());
        if (readable.contains(image, entry.version().number())
            && snapshot.isPresent(entry.version())) {
          visible.add(
              new ScanFindings(
                  image.name(),
                  (int) entry.version().number(),
                  isDefault,
                  entry.program(),
                  entry.key(),
                  entry.time(),
                  entry.count(),
                  entry.examples(),
                  entry.isAccepted()));
        }
      }
    }
    return visible;
  }

  /** An image's entries that have findings and are in effect, those about advisories first. */
  private static List<ScanEntry> inEffect(Catalog catalog, Image image, List<ScanEntry> entries)
      throws IOException {
    List<ScanEntry> found = new ArrayList<>();
    for (int scanner :
        Stream.concat(Stream.of(ScanHistory.ADVISORIES), entries.stream().map(ScanEntry::scanner))
            .distinct()
            .toList()) {
      ScanEntry entry = ScanHistory.of(catalog, image, scanner, entries).inEffect();
      if (entry != null && entry.count() > 0) {
        found.add(entry);
      }
    }
    return found;
  }

  /**
   * Acknowledges findings or withdraws the acknowledgement. Requires write permission on the image.
   * Does nothing if a later scan has found more.
   *
   * @param key as returned by {@link #list}
   */
  public void accept(String name, String key, boolean isAccepted) throws IOException {
    workspaces.run(workspace -> {
      Image image =
          workspace.read(current -> VersionFinder.image(workspace.permissions(), current, name));
      workspace.permissions().require(AccessRight.WRITE, image);
      Catalog catalog = workspace.catalog();
      ServiceFiles.change(
          workspace,
          file(image),
          text -> {
            List<ScanEntry> entries = ScanEntry.LIST.decode(file(image), text);
            for (ScanEntry entry : inEffect(catalog, image, entries)) {
              if (entry.key().equals(key)) {
                entries.removeIf(each ->
                    each.scanner() == entry.scanner() && each.version().equals(entry.version()));
                entries.add(entry.accepted(isAccepted));
              }
            }
            return ScanEntry.LIST.encode(entries);
          });
    });
  }

  private static String file(Image image) {
    return FOLDER + image.id() % FILES;
  }
}
