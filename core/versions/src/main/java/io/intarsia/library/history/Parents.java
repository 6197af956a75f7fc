package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parents of versions, including those that arrived from another store after their children.
 * Senders are not trusted, so these links may form a cycle. An instance serves one operation.
 */
public final class Parents {
  private final Catalog catalog;
  private final Map<Long, Map<VersionId, VersionId>> lateByImage = new HashMap<>();

  public Parents(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Whether a version has its parent in its own image, which no later arrival replaces. */
  public static boolean isFinal(Version version) {
    VersionId parent = version.derivedFrom();
    return parent != null && parent.imageId() == version.id().imageId();
  }

  public @Nullable VersionId of(Version version) throws IOException {
    if (isFinal(version)) {
      return version.derivedFrom();
    }
    Map<VersionId, VersionId> late = lateByImage.get(version.id().imageId());
    if (late == null) {
      late = catalog.lateParents(version.id().imageId());
      lateByImage.put(version.id().imageId(), late);
    }
    return late.getOrDefault(version.id(), version.derivedFrom());
  }

  /** Gives all versions of a store their late parents, and keeps parents before their children. */
  public static List<Version> link(Catalog catalog, List<Version> all) throws IOException {
    Map<VersionId, VersionId> late = catalog.lateParents(null);
    if (late.isEmpty()) {
      return all;
    }
    Map<VersionId, Version> placed = new LinkedHashMap<>();
    Map<VersionId, List<Version>> waiting = new HashMap<>();
    for (Version each : all) {
      VersionId parent = late.getOrDefault(each.id(), each.derivedFrom());
      Version linked = withParent(each, parent);
      if (parent != null && !placed.containsKey(parent)) {
        waiting.computeIfAbsent(parent, _ -> new ArrayList<>()).add(linked);
        continue;
      }
      Deque<Version> ready = new ArrayDeque<>(List.of(linked));
      for (Version next = ready.poll(); next != null; next = ready.poll()) {
        placed.put(next.id(), next);
        ready.addAll(waiting.getOrDefault(next.id(), List.of()));
      }
    }
    all.forEach(each ->
        placed.putIfAbsent(each.id(), each)); // those in a cycle keep their records' parents
    return List.copyOf(placed.values());
  }

  private static Version withParent(Version version, @Nullable VersionId parent) {
    return new Version(
        version.id(),
        version.manifest(),
        version.created(),
        version.message(),
        parent,
        version.sizes(),
        version.sourceFormat(),
        version.recordNumber(),
        version.manifestRecordNumber(),
        version.removedAt());
  }
}
