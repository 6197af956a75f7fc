package io.intarsia.maintain.update;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.guest.SystemChoice;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.edit.BootGuard;
import io.intarsia.maintain.edit.NewIdentity;
import io.intarsia.maintain.edit.NextVersion;
import io.intarsia.maintain.rebase.PackageManagers;
import io.intarsia.maintain.rebase.boot.AdditionalModules;
import io.intarsia.maintain.rebase.changes.ChangeAccount;
import io.intarsia.maintain.rebase.layout.HiddenFiles;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageFailure;
import io.intarsia.maintain.system.HostKeys;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ScriptDirectory;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Installs all updates from an image's own repositories, and removes superseded kernels. */
public final class PackageUpdate {
  private final Systems systems;
  private final LibraryServices library;
  private final LiveImages images;
  private final KnownPlans plans;

  public PackageUpdate(Systems systems, KnownPlans plans) {
    this.plans = plans;
    this.systems = systems;
    this.library = systems.library();
    this.images = systems.images();
  }

  private static final class UnsupportedException extends LibraryException {
    private static final long serialVersionUID = 1L;

    UnsupportedException(String reason) {
      super(reason);
    }
  }

  /** Why a version cannot be updated. It is not mounted. */
  public Optional<String> unsupported(ImageReference version) throws IOException {
    try {
      manager(version);
      return Optional.empty();
    } catch (UnsupportedException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }

  /** Returns apt, dnf or dnf5. */
  private String manager(ImageReference version) throws IOException {
    try (OpenTrees trees = library.openTrees()) {
      SystemChoice choice = VersionSystems.of(trees.version(version));
      String doubt = choice.whyUncertain();
      Root root = choice.root();
      if (doubt != null || root == null) {
        throw new UnsupportedException(doubt == null ? "no operating system was found" : doubt);
      }
      if (root.directory() != null && !root.named().fileSystem().type().equals("btrfs")) {
        throw new UnsupportedException("the system is in a subdirectory, as with OSTree");
      }
      String manager = PackageManagers.of(library, trees, version);
      if (manager == null || !manager.matches("apt|dnf5?")) {
        throw new UnsupportedException("the system has neither apt nor dnf");
      }
      return manager;
    }
  }

  /**
   * Adds the updated system as the next version of its image. The changes that it has lost are
   * recorded as its conflicts, so the caller should hold it back until it has looked at them. The
   * version is not mounted if an earlier check still holds, and nothing is to be installed.
   *
   * @throws LibraryException if the package manager fails. The first line of the message is the
   *     reason, and any others are from the package manager's output
   */
  public UpdateResult run(ImageReference version, UpdateRequest request, Progress progress)
      throws IOException {
    String settings = settings(version, request);
    if (settings == null) {
      return mountAndRun(version, request, null, progress);
    }
    String inputs = id(version) + settings;
    UpdatePlan known = plans.find(inputs, isTrusted(version));
    if (known == null
        || !known.agreesWith(request.isWithdrawn())
        || commit(known, request) != null) {
      plans.forget(inputs);
      try {
        return mountAndRun(version, request, settings, progress);
      } finally {
        plans.finish(inputs);
      }
    }
    known.values("warn").forEach(warning -> progress.note(version + ": " + warning));
    return new UpdateResult(known.pending(), known.omissions(), null);
  }

  /** What a plan depends on besides the version and its repositories; null if it has binds. */
  private @Nullable String settings(ImageReference version, UpdateRequest request)
      throws IOException {
    BackendOptions options = systems.options();
    if (!options.binds().of(version, List.of(), systems.trust()).isEmpty()) {
      return null;
    }
    return List.of(
            request.isSecurityOnly(),
            new TreeMap<>(options.variables()),
            new TreeMap<>(options.network().proxyVariables()),
            options.network().allowed(),
            UpdateScript.code())
        .toString();
  }

  private boolean isTrusted(ImageReference version) throws IOException {
    return library.distrust(version) == null;
  }

  private String id(ImageReference version) throws IOException {
    return library.show(version).summary().id();
  }

  private void save(ImageReference version, @Nullable String settings, UpdatePlan plan)
      throws IOException {
    if (settings != null) {
      plans.save(id(version) + settings, plan, isTrusted(version));
    }
  }

  private UpdateResult mountAndRun(
      ImageReference version, UpdateRequest request, @Nullable String settings, Progress progress)
      throws IOException {
    NextVersion next = NextVersion.begin(library, images, library.show(version).summary().image());
    String manager = manager(version);
    Consumer<String> warn = note -> progress.note(version + ": " + note);
    try (OpenTrees trees = library.openTrees();
        TemporaryImage live = images.createTemporary("update-" + next.image(), version, null)) {
      BootGuard guard = BootGuard.of(images, live);
      OpenSystem system = systems.open(live.name(), Systems.Scope.forPackages());
      UpdatePlan plan;
      UpdatePlan remaining;
      ChangeAccount account;
      CommitRequest commit;
      try (system;
          ScriptDirectory directory = new ScriptDirectory(system, request.timeout())) {
        HiddenFiles hidden = new HiddenFiles(system);
        AdditionalModules modules = new AdditionalModules(system.files());
        HostKeys hostKeys = new HostKeys(system.files());
        UpdateScript script =
            new UpdateScript(
                directory, new PackageFailure(next.image(), manager, system::hasMounted), request);
        List<String> notes = system.notes().stream().map(note -> "warn " + note).toList();
        system.notes().forEach(warn);
        progress.begin("checking " + version + " for updates", -1);
        plan = script.plan();
        progress.end();
        plan.values("warn").forEach(warn);
        save(version, settings, plan.with(notes));
        commit = commit(plan, request);
        if (commit == null) {
          return new UpdateResult(plan.pending(), plan.omissions(), null);
        }
        account = ChangeAccount.ofUpdate(library, trees, version);
        account.unlock(system.files());
        progress.begin("installing updates in " + version, -1);
        UpdatePlan upgrade = script.upgrade(plan);
        progress.end();
        upgrade.values("warn").forEach(warn);
        plan = plan.with(upgrade.lines());
        if (plan.pending().isEmpty()) {
          return new UpdateResult(List.of(), plan.omissions(), null);
        }
        List<String> names = plan.pending().stream().map(each -> each.split(" ", 2)[0]).toList();
        account.readOriginals(system.files(), names, script::original);
        account.restore(system.files(), names, warn);
        remaining =
            settings != null && plan.isRepeatable()
                ? planAgain(script).with(notes)
                : UpdatePlan.UNKNOWN;
        hostKeys.restore(warn);
        hidden.requireUnchanged();
        modules.requireInNewKernels(null);
        system.requireBootable();
        system.relabel(warn);
        account.lock(system.files());
      } finally {
        system.requireNoLostWrites();
      }
      guard.requireStillBootable();
      CheckInResult result = next.commit(live, commit, progress);
      if (result != null) {
        ImageReference created = new ImageReference(result.image(), result.version());
        recordConflicts(account, created, warn);
        save(created, settings, remaining);
        result.notes().forEach(warn);
        new NewIdentity(library).warnings(result).forEach(progress::note);
      }
      return new UpdateResult(plan.pending(), plan.omissions(), result);
    }
  }

  /** Spares the next run a mount. If it fails, that run finds out why. */
  private static UpdatePlan planAgain(UpdateScript script) throws IOException {
    try {
      return script.planAgain();
    } catch (LibraryException e) {
      DebugLog.ignored("cannot check an updated system", e);
      return UpdatePlan.UNKNOWN;
    }
  }

  private void recordConflicts(ChangeAccount account, ImageReference created, Consumer<String> warn)
      throws IOException {
    List<String> open = Conflict.openPaths(account.check(created, warn));
    if (!open.isEmpty()) {
      library
          .releases()
          .record(created, VersionStatus.of(new VersionStatus.Conflicts(open.size(), open, null)));
    }
  }

  /** Returns null if nothing is to be installed. */
  private static @Nullable CommitRequest commit(UpdatePlan plan, UpdateRequest request)
      throws IOException {
    List<String> pending = plan.pending();
    return pending.isEmpty() ? null : request.commit().apply(pending).orElse(null);
  }
}
