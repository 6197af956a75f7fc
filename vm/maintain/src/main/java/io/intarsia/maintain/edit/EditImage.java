package io.intarsia.maintain.edit;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ConcurrentVersions;
import io.intarsia.library.defaults.DefaultVersion;
import io.intarsia.library.defaults.ReplacementWarnings;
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
import io.intarsia.maintain.mount.DiskGrowth;
import io.intarsia.maintain.mount.EditedSystem;
import io.intarsia.maintain.mount.MountedImage;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Edits an image: a command changes a live image, which becomes the next version. */
public final class EditImage {
  private final LibraryServices library;
  private final LiveImages images;
  private final Consumer<String> notes;
  private final Gate gate;

  /** Checks each new version, and may make it the default. */
  @FunctionalInterface
  public interface Gate {
    /**
     * Returns false if it rejected the version, which it has then reported to the user.
     *
     * @param conflict see {@link ConcurrentVersions#conflict}
     */
    boolean admit(CheckInResult result, @Nullable String conflict) throws IOException;
  }

  public EditImage(LibraryServices library, LiveImages images, Consumer<String> notes, Gate gate) {
    this.library = library;
    this.images = images;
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
    DefaultVersion defaultVersion = new DefaultVersion(library);
    defaultVersion.beforeWorkOn(image).forEach(notes);
    CheckInResult result =
        request.access() == EditRequest.Access.DISKS
            ? new UnmountedEdit(next, library.show(image), request).run(progress)
            : editMounted(image, next, request, progress);
    if (result != null) {
      result.notes().forEach(notes);
      new NewIdentity(library).warnings(result).forEach(notes);
      if (request.target() != null) {
        ReplacementWarnings.warnings(
                library, result.image(), result.version(), ReplacementWarnings::ofOtherImage)
            .forEach(notes);
      }
      if (gate.admit(result, next.concurrent().conflict(result))) {
        defaultVersion.after(result).forEach(notes);
      }
    }
    return result;
  }

  private @Nullable CheckInResult editMounted(
      ImageReference image, NextVersion next, EditRequest request, Progress progress)
      throws IOException {
    if (request.access() == EditRequest.Access.CHROOT && !request.command().isEmpty()) {
      MountedImage.requireCanRunInside();
    }
    DiskGrowth growth = growth(image, request.size(), request.part());
    Long diskBytes = growth == null ? null : growth.diskBytes();
    try (TemporaryImage live = images.createTemporary("edit-" + image.name(), image, diskBytes)) {
      BootGuard guard = BootGuard.of(images, live);
      DiskDetails grown = null;
      if (growth != null) {
        progress.begin("growing the disk", -1);
        grown = growth.run(library, images, live.name(), notes);
        progress.end();
      }
      boolean hasChangedFiles = changeFiles(live.name(), grown, request);
      if (grown == null && !hasChangedFiles) {
        return null;
      }
      guard.requireStillBootable();
      return next.commit(live, request.commit(), progress);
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
    MountedImage mounted = MountedImage.open(library, images, live, request.part(), layout);
    try (mounted) {
      mounted.notes().forEach(notes);
      if (!request.command().isEmpty()) {
        boolean inside = request.access() == EditRequest.Access.CHROOT;
        EditRequest.requireSuccess(
            mounted.run(request.command(), inside, request.redirectsOutput()));
      }
      for (Login login : request.logins()) {
        login.addTo(mounted.root(), notes);
      }
      Set<String> obstacles = new LinkedHashSet<>();
      for (Login login : request.logins()) {
        obstacles.addAll(login.obstacles(mounted.root()));
      }
      obstacles.forEach(notes);
      if (!mounted.isChanged()) {
        return false;
      }
      mounted.requireBootable();
      mounted.relabel(notes);
      return true;
    } finally {
      mounted.requireNoLostWrites();
    }
  }
}
