package io.intarsia.library.maintenance;

import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.util.Set;

/** Checks store and catalog, and says which versions each damage touches. */
public final class VerifyLibrary {
  private final Workspace workspace;
  private final Progress progress;

  public VerifyLibrary(Workspace workspace, Progress progress) {
    this.workspace = workspace;
    this.progress = progress;
  }

  /** Verifies, and remembers what is damaged. */
  public VerifyResult run(VerifyRequest request) throws IOException {
    Set<PackId> suspects = KnownDamage.packs(workspace);
    var checked = check(request, suspects);
    DamageReport report = new DamageReport(checked, CatalogCheck.check(workspace));
    try (TouchedVersions touched = new TouchedVersions(workspace)) {
      report.describe(touched);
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
        checked.unprotected().size());
  }

  /** Checks the files of the store; packs known to be damaged in any case. */
  public io.intarsia.store.verify.VerifyResult check(VerifyRequest request) throws IOException {
    return check(request, KnownDamage.packs(workspace));
  }

  /** The same, with other packs that are read in any case. */
  public io.intarsia.store.verify.VerifyResult check(VerifyRequest request, Set<PackId> suspects)
      throws IOException {
    VerifyOptions options = VerifyOptions.sample(request.percent()).withSuspects(suspects);
    try (Position position = new Position(progress, "verifying")) {
      return Verify.run(
          workspace.location(),
          workspace.keys(),
          request.resume() ? options.resuming() : options,
          position);
    }
  }
}
