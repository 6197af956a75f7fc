package io.intarsia.library.maintenance;

import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/** Verifies the store and the catalog, and reports which versions each damage affects. */
public record VerifyLibrary(Workspace workspace, Progress progress) {
  /** Verifies, and remembers what is damaged. */
  public VerifyResult run(VerifyRequest request) throws IOException {
    Set<PackId> suspects = KnownDamage.packs(workspace);
    ReferenceCatalog reference = new ReferenceCatalog();
    var checked = check(options(request, suspects), reference::noteRecord);
    long firstRecord = checked.damaged().isEmpty() ? Long.MAX_VALUE : 1;
    return describe(
            checked,
            suspects,
            request.percent() < 100 && reference.confirms(workspace, firstRecord))
        .with(damagedLiveImages(request), workspace.location().checkObjects());
  }

  /**
   * Completes a quick verification without reading the packs again. The store must be unchanged
   * since its files were {@code checked}, and its catalog must have been found intact.
   */
  public VerifyResult conclude(StoreVerifyResult checked) throws IOException {
    return describe(checked, Set.of(), /* isCatalogIntact= */ true)
        .with(damagedLiveImages(new VerifyRequest(0, false)), workspace.location().checkObjects());
  }

  private List<Damage> damagedLiveImages(VerifyRequest request) throws IOException {
    if (workspace.location().host() == null) {
      return DamagedLayers.find(workspace);
    }
    List<Damage> found = new ArrayList<>(OutdatedLiveImages.find(workspace));
    if (request.percent() >= 100) {
      found.addAll(JournalUpkeep.findDamage(workspace));
    }
    return found;
  }

  /** A result, with the packs in which it found damage. */
  public record Findings(VerifyResult result, Set<PackId> damagedPacks) {}

  /**
   * Runs a quick verification that also reads these packs in full, but no parity.
   *
   * @param firstRecord earlier records need only exist
   */
  public Findings quickWith(Set<PackId> packs, long firstRecord) throws IOException {
    Set<PackId> suspects = new HashSet<>(KnownDamage.packs(workspace));
    suspects.addAll(packs);
    VerifyOptions options = VerifyOptions.quick().withSuspects(suspects).withoutParity();
    var checked = check(options.fromRecord(firstRecord), (_, _) -> {});
    Set<PackId> damaged = new HashSet<>();
    for (var damage : checked.damaged()) {
      PackId pack = PackLayout.id(damage.file());
      if (pack != null && !damage.isLeftBehind()) {
        damaged.add(pack);
      }
    }
    boolean isCatalogIntact = new ReferenceCatalog().confirms(workspace, firstRecord);
    return new Findings(describe(checked, suspects, isCatalogIntact), damaged);
  }

  /** Describes and remembers the result of a check that read the {@code suspects} in full. */
  VerifyResult report(StoreVerifyResult checked, Set<PackId> suspects) throws IOException {
    return describe(checked, suspects, new ReferenceCatalog().confirms(workspace, 1));
  }

  /** Unless the catalog is known to be intact, it is compared with one built from all records. */
  private VerifyResult describe(
      StoreVerifyResult checked, Set<PackId> suspects, boolean isCatalogIntact) throws IOException {
    DamageReport report =
        new DamageReport(checked, isCatalogIntact ? null : CatalogCheck.check(workspace));
    try (AffectedVersions touched = new AffectedVersions(workspace, isCatalogIntact)) {
      report.describe(touched);
      touched
          .rewrittenCopies()
          .forEach(copy -> progress.note("recreated the missing spare copy " + copy));
    }
    KnownDamage.save(workspace, report.marks(), suspects);
    return new VerifyResult(
        checked.checkedChunks(),
        checked.checkedBytes(),
        checked.frameBytes(),
        checked.readFrameBytes(),
        checked.skippedBytes(),
        report.damaged(),
        report.leftOut(),
        checked.healable().size(),
        checked.unprotected().size(),
        0,
        0,
        List.of());
  }

  /** Checks the store's files, always including the packs known to be damaged. */
  public StoreVerifyResult check(VerifyRequest request) throws IOException {
    return check(request, KnownDamage.packs(workspace));
  }

  /** Checks the store's files, always including the given packs. */
  public StoreVerifyResult check(VerifyRequest request, Set<PackId> suspects) throws IOException {
    return check(options(request, suspects), (_, _) -> {});
  }

  private static VerifyOptions options(VerifyRequest request, Set<PackId> suspects) {
    VerifyOptions options = VerifyOptions.sample(request.percent()).withSuspects(suspects);
    return request.resume() ? options.resuming() : options;
  }

  private StoreVerifyResult check(VerifyOptions options, ObjLongConsumer<byte[]> records)
      throws IOException {
    try (Position position = new Position(progress, "verifying")) {
      return Verify.run(workspace.location(), workspace.keys(), options, records, position);
    }
  }
}
