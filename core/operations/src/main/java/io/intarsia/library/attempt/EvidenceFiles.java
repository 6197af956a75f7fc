package io.intarsia.library.attempt;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One service file for each attempt with evidence. The caller checks the permissions. Specified in
 * docs/internals/formats/service.md.
 */
public record EvidenceFiles(Workspace workspace) {
  private static final String FOLDER = "evidence/";

  /** For the attempts without a version, and for the repeated tests of each version. */
  private static final int LATEST = 5;

  /** The IDs of an image's attempts that have evidence, the latest first. */
  public List<String> attempts(long image) throws IOException {
    Set<String> stored = stored().getOrDefault(image, Set.of());
    return workspace.read(catalog -> kept(catalog, image, stored, Set.of()));
  }

  public @Nullable PatchEvidence read(long image, String attempt) throws IOException {
    String name = name(image, attempt);
    String text = attempts(image).contains(attempt) ? ServiceFiles.read(workspace, name) : null;
    try {
      return text == null
          ? null
          : EvidenceCodec.decode(Base64.getDecoder().decode(text.replace("\"", "")));
    } catch (IllegalArgumentException e) {
      throw new DamagedException(name, "the file does not contain valid evidence");
    }
  }

  /** Replaces that of a recorded attempt, and deletes what is no longer needed for its image. */
  public void write(long image, String attempt, byte[] encoded) throws IOException {
    EvidenceCodec.decode(encoded);
    if (workspace.read(catalog -> catalog.attempts(image, Long.MAX_VALUE)).stream()
        .noneMatch(each -> each.id().equals(attempt))) {
      throw new LibraryException("the attempt must be recorded before its evidence");
    }
    String text = '"' + Base64.getEncoder().encodeToString(encoded) + '"';
    ServiceFiles.changeOrBeginAnew(workspace, name(image, attempt), _ -> text);
    deleteUnused(Map.of(image, stored().getOrDefault(image, Set.of())));
  }

  /** Deletes the evidence of the versions that can no longer be undeleted. */
  public void deleteUnused() throws IOException {
    deleteUnused(stored());
  }

  /** The files are listed first: each is written after its record, so the catalog then has that. */
  private void deleteUnused(Map<Long, Set<String>> stored) throws IOException {
    if (stored.isEmpty()) {
      return;
    }
    Catalog catalog = workspace.caughtUp(workspace.records());
    Set<VersionId> retained =
        new RemovedVersions(workspace)
            .retained(catalog).stream().map(Version::id).collect(Collectors.toSet());
    for (Map.Entry<Long, Set<String>> image : stored.entrySet()) {
      Set<String> unused = new HashSet<>(image.getValue());
      kept(catalog, image.getKey(), image.getValue(), retained).forEach(unused::remove);
      for (String attempt : unused) {
        ServiceFiles.changeOrBeginAnew(workspace, name(image.getKey(), attempt), _ -> null);
      }
    }
  }

  /**
   * @param retained the removed versions that count as present
   */
  private static List<String> kept(
      Catalog catalog, long image, Set<String> stored, Set<VersionId> retained) throws IOException {
    Set<Long> present = new HashSet<>();
    Set<String> makers = new HashSet<>();
    for (Version version : stored.isEmpty() ? List.<Version>of() : catalog.versions(image, true)) {
      if (version.present() || retained.contains(version.id())) {
        present.add(version.id().number());
        PatchStep step = catalog.status(version.id()).patchStep();
        PatchInputs inputs = step == null ? null : step.inputs();
        if (inputs != null) {
          makers.add(inputs.attempt());
        }
      }
    }
    List<String> kept = new ArrayList<>();
    Map<Long, Integer> counts = new HashMap<>();
    for (PatchAttempt attempt : catalog.attempts(image, present.isEmpty() ? 0 : Long.MAX_VALUE)) {
      long to = Objects.requireNonNullElse(attempt.to(), 0);
      if (stored.contains(attempt.id())
          && (makers.contains(attempt.id())
              || ((to == 0 || present.contains(to))
                  && counts.merge(to, 1, Integer::sum) <= LATEST))) {
        kept.add(attempt.id());
      }
    }
    return kept;
  }

  /** By image. Ignores foreign files, such as an editor's backups. */
  private Map<Long, Set<String>> stored() throws IOException {
    Map<Long, Set<String>> stored = new TreeMap<>();
    for (String name : ServiceFiles.list(workspace, FOLDER)) {
      if (name.matches(FOLDER + "\\d{1,18}-[0-9a-f]{16}")) {
        String[] parts = name.substring(FOLDER.length()).split("-", 2);
        stored.computeIfAbsent(Long.valueOf(parts[0]), _ -> new HashSet<>()).add(parts[1]);
      }
    }
    return stored;
  }

  private static String name(long image, String attempt) {
    return FOLDER + image + "-" + attempt;
  }
}
