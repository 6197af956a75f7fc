package io.intarsia.library;

import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.maintenance.CatalogRebuild;
import io.intarsia.library.maintenance.ChangeSettings;
import io.intarsia.library.maintenance.CollectGarbage;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.OptimizeLayout;
import io.intarsia.library.maintenance.OptimizeResult;
import io.intarsia.library.maintenance.VerifyLibrary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.Heal;
import io.intarsia.library.repair.HealResult;
import io.intarsia.library.repair.Repair;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.repair.RebuildIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The part of {@link LocalLibrary} that frees space, verifies and repairs. */
interface LocalMaintenance extends LocalPart {
  @Override
  default GcResult gcWithout(String name, List<Integer> versions, Progress progress)
      throws IOException {
    return workspaces()
        .call(workspace -> new CollectGarbage(workspace, progress).forecastWithout(name, versions));
  }

  @Override
  default GcResult gc(boolean dryRun, Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          requireWritableUnless(workspace, dryRun);
          if (!dryRun) {
            new DirectoryOperations(this).releaseDeleted(progress);
          }
          GcResult result = new CollectGarbage(workspace, progress).run(dryRun);
          if (!dryRun) {
            UsageHistory.record(workspace);
          }
          return result;
        });
  }

  @Override
  default OptimizeResult optimize(List<ImageReference> versions, boolean dryRun, Progress progress)
      throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          requireWritableUnless(workspace, dryRun);
          return new OptimizeLayout(workspace, progress).run(versions, dryRun);
        });
  }

  private static void requireWritableUnless(Workspace workspace, boolean dryRun)
      throws IOException {
    if (!dryRun) {
      workspace.requireWritable();
    }
  }

  @Override
  default @Nullable GcResult gcIfDue(Progress progress) throws IOException {
    GcResult done =
        workspaces()
            .callAlone(workspace ->
                Optional.ofNullable(new CollectGarbage(workspace, progress).runIfDue()))
            .orElse(null);
    // the totals cover all images
    return workspaces().permissions().seesAll() ? done : null;
  }

  @Override
  default StoreSettings settings() throws IOException {
    return asAdministrator().call(ChangeSettings::read);
  }

  @Override
  default StoreSettings changeSettings(UnaryOperator<StoreSettings> change) throws IOException {
    return asAdministrator().callAlone(workspace -> ChangeSettings.run(workspace, change));
  }

  @Override
  default VerifyResult verify(VerifyRequest request, Progress progress) throws IOException {
    workspaces().permissions().requireAdministrator();
    Instant start = Instant.now();
    VerifyResult result =
        workspaces()
            .callAlone(workspace -> {
              workspace.close();
              return new VerifyLibrary(workspace, progress).run(request);
            });
    if (request.percent() == 100) {
      new StoredBackups(workspaces())
          .recordAll(
              result.damaged().stream().map(VerifyResult.Damage::versions).toList(),
              start,
              progress);
    }
    return new DirectoryOperations(this).verify(result);
  }

  @Override
  default RepairResult repair(List<Path> from, KeySource fromKeys, Progress progress)
      throws IOException {
    return repair(from, List.of(), fromKeys, progress);
  }

  @Override
  default RepairResult repair(
      List<Path> from, List<StoreBackend> mirrors, KeySource fromKeys, Progress progress)
      throws IOException {
    RepairResult result =
        asAdministrator()
            .callAlone(workspace -> {
              workspace.requireWritable();
              workspace.close();
              return new Repair(workspace, from, fromKeys, progress).withMirrors(mirrors).run();
            });
    return new DirectoryOperations(this).repair(result, progress);
  }

  @Override
  default HealResult heal(Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          workspace.requireWritable();
          workspace.close();
          return Heal.run(workspace.location(), progress);
        });
  }

  @Override
  default void rebuildIndex(Progress progress) throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          workspace.requireWritable();
          workspace.close();
          try (Position position = new Position(progress, "rebuilding the index")) {
            RebuildIndex.run(workspace.location(), workspace.keys(), position);
          }
          // A missing pack has now left the index, so no read would report it.
          KnownDamage.assess(workspace);
        });
  }

  @Override
  default void rebuildCatalog() throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          workspace.requireWritable();
          new CatalogRebuild(workspace).run();
        });
  }
}
