package io.intarsia.maintain.edit;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.grow.DiskGrowth;
import io.intarsia.maintain.mount.ServedSystem;
import io.intarsia.maintain.rebase.layout.HiddenFiles;
import io.intarsia.maintain.system.EditedSystem;
import io.intarsia.maintain.system.HostKeys;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Edits an image: a command changes a live image, which becomes the next version. */
public final class EditImage {
  private final LibraryServices library;
  private final LiveImages images;
  private final Systems systems;
  private final Consumer<String> notes;
  private final Gate gate;

  /** Checks each new version, and may make it the default. */
  @FunctionalInterface
  public interface Gate {
    void admit(CheckInResult result) throws IOException;
  }

  public EditImage(Systems systems, Consumer<String> notes, Gate gate) {
    this.library = systems.library();
    this.images = systems.images();
    this.systems = systems;
    this.notes = notes;
    this.gate = gate;
  }

  /**
   * Makes the changes and returns the new version, or null if nothing was written.
   *
   * @throws LibraryException if a step failed, in which case all changes are discarded
   */
  public @Nullable CheckInResult run(ImageReference image, EditRequest request, Progress progress)
      throws IOException {
    String target = request.target();
    NextVersion next =
        NextVersion.begin(
            library, images, target == null ? library.show(image).summary().image() : target);
    if (image.equals(new ImageReference(next.image(), null))) {
      next.requireNoWaitingCandidate();
    }
    CheckInResult result =
        request.access() == EditRequest.Access.DISKS
            ? new UnmountedEdit(next, library.show(image), request).run(progress)
            : editMounted(image, next, request, progress);
    if (result != null) {
      result.warnings().forEach(notes);
      new NewIdentity(library).warnings(result).forEach(notes);
      gate.admit(result);
    }
    return result;
  }

  private @Nullable CheckInResult editMounted(
      ImageReference image, NextVersion next, EditRequest request, Progress progress)
      throws IOException {
    DiskGrowth growth = growth(image, request.size(), request.part());
    Long diskBytes = growth == null ? null : growth.diskBytes();
    try (TemporaryImage live = images.createTemporary("edit-" + image.name(), image, diskBytes)) {
      BootGuard guard = BootGuard.of(images, live);
      DiskDetails grown = null;
      if (growth != null) {
        progress.begin("growing the disk", -1);
        grown = growth.run(systems, live.name(), notes);
        progress.end();
      }
      boolean hasChangedFiles = changeFiles(live.name(), grown, request);
      if (grown == null && !hasChangedFiles) {
        return null;
      }
      guard.requireStillBootable();
      return next.commit(live, request.commit(image), progress);
    }
  }

  /** Returns null if there is nothing to grow. */
  private @Nullable DiskGrowth growth(
      ImageReference image, @Nullable NewSize size, @Nullable String part) throws IOException {
    if (size == null) {
      return null;
    }
    DiskDetails disk = library.show(image).disks().getFirst();
    String root;
    try (OpenTrees trees = library.openTrees()) {
      StoredVersion stored = trees.version(image);
      boolean isChosen = part != null && VersionSystems.of(stored).whyUncertain() != null;
      GuestFileSystems.Root system = EditedSystem.select(stored, isChosen ? part : null);
      root = system != null ? system.partition() : isChosen ? part : null;
    }
    DiskGrowth growth = new DiskGrowth(disk, root, size.of(disk.virtualBytes()));
    if (growth.isDone()) {
      notes.accept("the disk of " + image + " already has the size given with --grow");
      return null;
    }
    return growth;
  }

  /** Returns whether anything was written. */
  private boolean changeFiles(String live, @Nullable DiskDetails layout, EditRequest request)
      throws IOException {
    if (request.command().isEmpty() && request.logins().isEmpty()) {
      return false;
    }
    boolean inside = request.access() == EditRequest.Access.CHROOT;
    OpenSystem system =
        systems.open(live, new Systems.Scope(request.part(), false, layout, inside, List.of()));
    try (system) {
      system.notes().forEach(notes);
      HiddenFiles hidden = new HiddenFiles(system);
      HostKeys hostKeys = new HostKeys(system.files());
      if (!request.command().isEmpty()) {
        EditRequest.requireSuccess(
            inside
                ? system.runCommand(request.command(), request.redirectsOutput())
                : ServedSystem.run(system, live, request.command(), request.redirectsOutput()));
      }
      if (!request.keepsHostKeys()) {
        hostKeys.removeNew(notes);
      }
      for (Login login : request.logins()) {
        login.addTo(system.files(), notes);
      }
      Set<String> obstacles = new LinkedHashSet<>();
      for (Login login : request.logins()) {
        obstacles.addAll(login.obstacles(system.files()));
      }
      obstacles.forEach(notes);
      if (!system.isChanged()) {
        return false;
      }
      hidden.requireUnchanged();
      system.requireBootable();
      system.relabel(notes);
      return true;
    } finally {
      system.requireNoLostWrites();
    }
  }
}
