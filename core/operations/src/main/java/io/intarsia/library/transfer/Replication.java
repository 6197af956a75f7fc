package io.intarsia.library.transfer;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.history.DetailChanges;
import io.intarsia.library.history.OwnerRequest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.StoredOptions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies image details from one store to another. */
record Replication(Workspace workspace, ReplicatedDetails notes) {
  /**
   * All images with a version that the user may read, by name.
   *
   * @param withCloud whether the receiver also gets the OpenStack records, which limit some grants
   */
  static List<ReplicatedImage> images(Workspace workspace, boolean withCloud) throws IOException {
    DamageMarks marks = KnownDamage.of(workspace);
    return workspace.read(catalog -> {
      List<ReplicatedImage> images = new ArrayList<>();
      ReadableVersions readable = workspace.readable(catalog);
      for (Image image : readable.views(catalog.images())) {
        images.add(
            image(
                readable,
                image,
                marks,
                withCloud,
                readable.cloud().hasOnlyDefaultAccess(image),
                new StoredOptions(workspace, catalog).toSend(image)));
      }
      return images;
    });
  }

  private static ReplicatedImage image(
      ReadableVersions readable,
      Image image,
      DamageMarks marks,
      boolean withCloud,
      boolean hasOnlyDefaultAccess,
      @Nullable ImageOptions options)
      throws IOException {
    ImageDetails details = image.details();
    ReleaseStates states = new ReleaseStates(readable.catalog());
    List<ReplicatedImage.Entry> versions = new ArrayList<>();
    for (Version version : readable.of(image, false)) {
      versions.add(
          new ReplicatedImage.Entry(
              (int) version.id().number(),
              version.created(),
              version.recordNumber(),
              marks.lost(version.id()) > 0,
              ReceivedStatus.toSend(states, image, version)));
    }
    Long chosen = states.isPinnedByUser(image) ? image.chosenDefault() : null;
    Version byDefault =
        chosen == null ? null : readable.catalog().version(new VersionId(image.id(), chosen));
    Map<String, AccessRight> access =
        withCloud ? details.access() : readable.grantsForAllVersions(image);
    return new ReplicatedImage(
        image.name(),
        image.owner(),
        versions,
        byDefault == null ? null : byDefault.created(),
        image.locked(),
        details.lock(),
        details.description(),
        details.labels(),
        access,
        hasOnlyDefaultAccess && access.containsKey(ImagePermissions.EVERYBODY),
        options);
  }

  /** Leaves out where the access comes from, which may take the whole log to find out. */
  private ReplicatedImage now(String name) throws IOException {
    return workspace.read(catalog ->
        image(
            workspace.readable(catalog),
            VersionFinder.image(workspace.permissions(), catalog, name),
            DamageMarks.NONE,
            true,
            false,
            null));
  }

  /**
   * Applies the differences unless the details were changed locally; each change is one record. An
   * image whose only detail so far is its owner keeps that owner.
   *
   * @param isNew whether replication has just created the image
   * @return false if the local details were kept
   */
  boolean adopt(ReplicatedImage sent, boolean isNew) throws IOException {
    ReplicatedImage now = now(sent.name());
    boolean isOurs = isNew || notes.isUntouched(now);
    if (!isOurs && !now.isBare()) {
      return false;
    }
    ReplicatedImage wanted = isOurs ? sent : sent.ownedBy(now.owner());
    change(now, wanted);
    notes.note(now(wanted.name()));
    return true;
  }

  private void change(ReplicatedImage now, ReplicatedImage wanted) throws IOException {
    DetailChanges changes = new DetailChanges(workspace);
    String name = wanted.name();
    if (!Objects.equals(now.description(), wanted.description())) {
      changes.describe(name, wanted.description());
    }
    if (!now.labels().equals(wanted.labels())) {
      changes.label(name, labels(now.labels(), wanted.labels()));
    }
    if (!now.access().equals(wanted.access()) || lacksGrantToAll(wanted)) {
      changes.copyAccess(
          name, grants(now.access(), wanted.access()), wanted.hasOnlyDefaultAccess());
    }
    if (!now.owner().equals(wanted.owner())) {
      changes.setOwner(new OwnerRequest(name, wanted.owner(), /* allowUnknown= */ true));
    }
    Instant chosen = wanted.chosenDefault();
    Long number =
        now.versions().stream()
            .filter(each -> each.created().equals(chosen))
            .map(each -> (long) each.number())
            .findFirst()
            .orElse(null);
    if ((chosen == null || number != null) && !Objects.equals(now.chosenDefault(), chosen)) {
      commit(
          name,
          image ->
              number == null ? unpin(image, now) : CatalogChange.DefaultSet.of(image.id(), number));
    }
    if (now.locked() != wanted.locked() || !Objects.equals(now.lock(), wanted.lock())) {
      commit(
          name, image -> new CatalogChange.ImageLocked(image.id(), wanted.locked(), wanted.lock()));
    }
  }

  /** Whether an administrator copies a grant to all users that so far admits only accounts here. */
  private boolean lacksGrantToAll(ReplicatedImage wanted) throws IOException {
    return !wanted.hasOnlyDefaultAccess()
        && workspace.permissions().principal().administrator()
        && workspace.read(catalog ->
            workspace
                .cloud(catalog)
                .hasOnlyDefaultAccess(
                    VersionFinder.image(workspace.permissions(), catalog, wanted.name())));
  }

  /** The end of the sender's pin must not release what this store holds back. */
  private static CatalogChange unpin(Image image, ReplicatedImage now) {
    VersionStatus newest = now.versions().getLast().status();
    return newest == null || newest.state() == ReleaseState.RELEASED
        ? CatalogChange.DefaultSet.of(image.id(), null)
        : ReleaseRules.automaticPin(image);
  }

  private static List<ImageLabel> labels(Map<String, String> now, Map<String, String> wanted) {
    TreeSet<String> keys = new TreeSet<>(now.keySet());
    keys.addAll(wanted.keySet());
    return keys.stream().map(key -> new ImageLabel(key, wanted.get(key))).toList();
  }

  private static List<AccessGrant> grants(
      Map<String, AccessRight> now, Map<String, AccessRight> wanted) {
    TreeSet<String> subjects = new TreeSet<>(now.keySet());
    subjects.addAll(wanted.keySet());
    return subjects.stream().map(each -> new AccessGrant(each, wanted.get(each))).toList();
  }

  private void commit(String name, Function<Image, CatalogChange> change) throws IOException {
    workspace.commit(
        null,
        catalog ->
            VersionRecord.of(
                change.apply(VersionFinder.image(workspace.permissions(), catalog, name))));
  }
}
