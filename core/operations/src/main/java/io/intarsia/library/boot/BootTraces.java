package io.intarsia.library.boot;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The boot traces in a store. Specified in docs/internals/formats/service.md. */
public final class BootTraces {
  private static final String FOLDER = "boot/";

  private BootTraces() {}

  /**
   * The trace of a version, or else of its parent. It is empty if missing or damaged; the next boot
   * records a new one.
   */
  public static BootTrace find(Workspace workspace, Catalog catalog, Version version)
      throws IOException {
    return find(workspace, catalog, version, _ -> true);
  }

  /** Finds the traces of many versions, without a request for each one that has none. */
  static IoFunction<Version, BootTrace> finder(Workspace workspace, Catalog catalog)
      throws IOException {
    Set<String> names = new HashSet<>(ServiceFiles.list(workspace, FOLDER));
    return version ->
        names.isEmpty() ? BootTrace.EMPTY : find(workspace, catalog, version, names::contains);
  }

  private static BootTrace find(
      Workspace workspace, Catalog catalog, Version version, Predicate<String> mayExist)
      throws IOException {
    try {
      String own = read(workspace, name(version), mayExist);
      Version parent = own == null ? parent(catalog, version) : null;
      String text = parent == null ? own : read(workspace, name(parent), mayExist);
      return text == null ? BootTrace.EMPTY : decode(text);
    } catch (DamagedException e) {
      DebugLog.ignored("a boot trace is damaged", e);
      return BootTrace.EMPTY;
    }
  }

  private static @Nullable String read(Workspace workspace, String name, Predicate<String> mayExist)
      throws IOException {
    return mayExist.test(name) ? ServiceFiles.read(workspace, name) : null;
  }

  private static @Nullable Version parent(Catalog catalog, Version version)
      throws CatalogException {
    VersionId known = version.derivedFrom();
    long number = version.id().number();
    if (known == null && number == 1) {
      return null;
    }
    return catalog.version(
        known == null ? new VersionId(version.id().imageId(), number - 1) : known);
  }

  /** Deletes the traces that no existing version can use. */
  public static void forgetRemoved(Workspace workspace) throws IOException {
    List<String> traces = ServiceFiles.list(workspace, FOLDER);
    Catalog catalog = workspace.intactCatalog();
    Set<String> unused = new HashSet<>(traces);
    List<Root> roots = traces.isEmpty() ? List.of() : catalog.roots();
    roots.forEach(root -> unused.remove(name(Fingerprint.read(root.manifest(), 0))));
    if (unused.isEmpty()) {
      return;
    }
    for (Root root : roots) {
      Version version = catalog.version(root.id());
      if (version == null || traces.contains(name(version))) {
        continue;
      }
      Version parent = parent(catalog, version);
      if (parent != null) {
        unused.remove(name(parent));
      }
    }
    for (String name : unused) {
      ServiceFiles.change(workspace, name, _ -> null);
    }
  }

  /** Traces are named after the manifest, which several versions may share. */
  static String name(Version version) {
    return name(Fingerprint.read(version.manifest(), 0));
  }

  private static String name(Fingerprint manifest) {
    return FOLDER + manifest.toHex();
  }

  static String encode(BootTrace trace) {
    return '"' + Base64.getEncoder().encodeToString(trace.toBytes()) + '"';
  }

  private static BootTrace decode(String text) {
    try {
      return BootTrace.of(Base64.getDecoder().decode(text.replace("\"", "")));
    } catch (IOException | IllegalArgumentException e) {
      DebugLog.ignored("cannot decode a boot trace", e);
      return BootTrace.EMPTY;
    }
  }
}
