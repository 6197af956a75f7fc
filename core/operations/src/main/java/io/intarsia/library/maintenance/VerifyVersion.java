package io.intarsia.library.maintenance;

import io.intarsia.catalog.Version;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.maintenance.VerifyResult.Kind;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.Index;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.verify.RootCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Verifies one version. If a read fails, a quick verification that reads the suspect packs in full
 * determines and marks the damage. The result names no other version, which may be hidden.
 */
record VerifyVersion(Workspace workspace, Progress progress) {
  RecoveryService.Verified run(ImageReference reference) throws IOException {
    Store store = workspace.store(); // first, so that its session protects the version from gc
    VersionFinder.Found found = VersionFinder.version(workspace, reference);
    Version version = found.version();
    Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
    RootCheck.Findings read;
    try (Position position = new Position(progress, "verifying " + found.name())) {
      read = RootCheck.run(store, manifest, version.sizes().dataBytes(), position);
    }
    ManifestCopies.save(workspace, manifest);
    List<Damage> damaged = new ArrayList<>();
    long healable = 0;
    long leftOut = 0;
    IOException failure = read.failure();
    if (workspace.location().isMirror()) {
      healable = judgeMirror(store, found, read, damaged);
    } else if (failure != null
        || !read.suspects().isEmpty()
        || DamageMarks.read(workspace.location(), workspace.keys()).lost(version.id()) > 0) {
      Set<PackId> suspects = new HashSet<>(KnownDamage.packs(workspace));
      suspects.addAll(read.suspects());
      VerifyLibrary library = new VerifyLibrary(workspace, progress);
      var checked = library.check(new VerifyRequest(0, false), suspects);
      VerifyResult all = library.report(checked, suspects);
      all.damaged().stream()
          .filter(each -> each.versions().contains(found.name()))
          .forEach(each -> damaged.add(within(found, each)));
      leftOut = damaged.isEmpty() ? 0 : all.damagedLeftOut();
      addPacks(read.suspects(), damaged);
      if (failure != null && damaged.isEmpty()) {
        throw failure; // such as a damaged index
      }
      healable = checked.healable().stream().filter(read.suspects()::contains).count();
    }
    long bytes = read.storedBytes();
    return new RecoveryService.Verified(
        found.image().name(),
        (int) version.id().number(),
        new VerifyResult(
            read.pieces(), bytes, bytes, bytes, 0, damaged, leftOut, healable, 0, 0, 0, List.of()));
  }

  /**
   * Reports only what the reads found, because even a quick verification downloads the metadata of
   * all versions. Returns the number of packs whose damage was worked around.
   */
  private static long judgeMirror(
      Store store, VersionFinder.Found found, RootCheck.Findings read, List<Damage> damaged)
      throws IOException {
    Set<PackId> packs = new HashSet<>(read.suspects());
    if (!packs.isEmpty()) {
      packs.retainAll(
          Index.covered(store.parts().index().refresh())); // an update has moved the others
    }
    addPacks(packs, damaged);
    IOException failure = read.failure();
    if (failure == null) {
      return packs.size();
    }
    if (damaged.isEmpty()) {
      throw failure;
    }
    damaged.replaceAll(each -> within(found, each));
    return 0;
  }

  private static Damage within(VersionFinder.Found found, Damage damage) {
    return new Damage(
        damage.file(),
        damage.what(),
        damage.kind(),
        damage.pack(),
        damage.fingerprint(),
        List.of(found.name()),
        damage.touches().stream()
            .filter(touch -> found.name().equals(touch.image() + "@" + touch.version()))
            .toList(),
        damage.touchesLeftOut());
  }

  /** Adds the packs in which a read failed although the version lost nothing there. */
  private static void addPacks(Set<PackId> suspects, List<Damage> damaged) {
    for (PackId pack : suspects.stream().sorted().toList()) {
      String file = PackLayout.key(pack);
      if (damaged.stream().noneMatch(each -> each.file().equals(file))) {
        String what = "part of the file is unreadable";
        damaged.add(
            new Damage(file, what, Kind.PACK, pack.toString(), null, List.of(), List.of(), 0));
      }
    }
  }
}
