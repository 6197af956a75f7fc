package io.intarsia.library.openstack;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Upload;
import io.intarsia.library.cloud.PlainJson;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.cloud.Visibility;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.DetailChanges;
import io.intarsia.library.history.HistoryChanges;
import io.intarsia.library.history.KnownUsers;
import io.intarsia.library.history.OwnerRequest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Changes OpenStack images in the name of a user, whose permissions the caller has checked.
 *
 * <p>A change can need several writes. The library's access list is widened before the image's
 * record is written, and narrowed afterwards. The record alone thus decides, even after a crash.
 */
public record CloudChanges(Workspaces workspaces, String user) {
  /** Leaves room in the file for what a successor adds, at three bytes for each character. */
  private static final int MAX_PROPERTY_CHARS = 5 << 20;

  /** Returns false if the ID is, or ever was, in use. */
  public boolean create(GlanceImage image) throws IOException {
    workspaces.run(workspace -> KnownUsers.require(workspace, subjects(image)));
    return locked(cloud -> {
      boolean isFree = !cloud.start().isTaken(image.id());
      if (isFree) {
        cloud.start().save(image);
      }
      return isFree;
    });
  }

  /** A change, which was saved unless the access list lacks some subjects. */
  private record Attempt(
      GlanceImage before,
      GlanceImage after,
      @Nullable Image stored,
      @Nullable Version version,
      List<AccessGrant> missing) {}

  /**
   * Changes an image, with the owner, lock and access list of its library image.
   *
   * @param change may be called more than once
   * @throws NotFoundException if the image does not exist
   */
  public CloudImage change(String id, IoFunction<GlanceImage, GlanceImage> change)
      throws IOException {
    while (true) {
      Attempt attempt =
          workspaces.call(workspace ->
              workspace.changeCloud(
                  cloud -> attempt(workspace, cloud, find(workspace, cloud, id).image(), change)));
      Image stored = attempt.stored();
      if (stored != null && !attempt.missing().isEmpty()) {
        asUser(workspace -> workspace.commit(null, _ -> accessRecord(stored, attempt.missing())));
        continue;
      }
      if (stored != null) {
        Set<String> before = Visibility.subjects(attempt.before());
        boolean isUpload = attempt.before().source() == null;
        if (isUpload || !before.equals(Visibility.subjects(attempt.after()))) {
          narrowAccess(stored, before, isUpload);
        }
        applyOwner(stored, attempt.after());
        boolean isProtected = attempt.after().is("protected");
        if (isProtected != (!isUpload && attempt.before().is("protected"))) {
          setProtected(
              stored, Objects.requireNonNull(attempt.version()).id().number(), isProtected);
        }
      }
      return find(id);
    }
  }

  private static Attempt attempt(
      Workspace workspace,
      CloudCatalog cloud,
      GlanceImage before,
      IoFunction<GlanceImage, GlanceImage> change)
      throws IOException {
    GlanceImage after = toStore(before, change.apply(before));
    Set<String> added = subjects(after);
    added.removeAll(subjects(before));
    KnownUsers.require(workspace, added);
    CloudImage found = require(cloud.resolve(after), after.id());
    Image stored = found.stored();
    List<AccessGrant> missing = new ArrayList<>();
    if (stored != null) {
      if (!cloud.catalog().unacceptedLosses().isEmpty() && before.source() != null) {
        throw new LibraryException(
            "the store has lost a record, so its images cannot be changed; an administrator must"
                + " run 'intarsia repair'");
      }
      if (!after.text("owner").equals(before.text("owner"))) {
        requireNothingDisclosed(cloud, stored, after);
      }
      if (before.is("protected") && !after.is("protected")) {
        requireOwnProtection(stored, Objects.requireNonNull(found.version()).id().number());
      }
      Visibility.subjects(after).stream()
          .filter(subject -> !stored.details().access().containsKey(subject))
          .forEach(subject -> missing.add(new AccessGrant(subject, AccessRight.READ)));
    }
    if (missing.isEmpty()) {
      if (before.source() == null && found.version() != null) {
        cloud.attachUpload(after, found.version());
      } else {
        cloud.start().save(after);
      }
    }
    return new Attempt(before, after, stored, found.version(), missing);
  }

  /** The owner and the members, as the library names them. */
  private static Set<String> subjects(GlanceImage image) {
    Set<String> subjects = new HashSet<>(Set.of(ProjectNames.user(image.text("owner"))));
    image.members().keySet().forEach(member -> subjects.add(ProjectNames.user(member)));
    return subjects;
  }

  /** All versions have one owner, so giving away a cleaned version would give away its original. */
  private static void requireNothingDisclosed(CloudCatalog cloud, Image stored, GlanceImage given)
      throws IOException {
    String owner = ProjectNames.user(given.text("owner"));
    for (Version other : cloud.catalog().versions(stored.id(), false)) {
      if (!given.isOf(other)
          && !cloud.allowsReading(owner, Set.of(), stored, other.id().number())) {
        throw new LibraryException(
            ("the new owner would also get %s@%d, which it cannot read now; remove that version,"
                    + " or transfer all versions with 'intarsia access %s --owner %s'")
                .formatted(stored.name(), other.id().number(), stored.name(), owner));
      }
    }
  }

  /** Lifting a lock on all versions for the sake of an old one would expose the current one. */
  private static void requireOwnProtection(Image stored, long number) throws LibraryException {
    if (stored.locked() && !isDefault(stored, number) && !CloudImage.escapesLock(stored, number)) {
      throw new LibraryException(
          "all versions of '%1$s' are locked; run 'intarsia unlock %1$s' first"
              .formatted(stored.name()));
    }
  }

  private static boolean isDefault(Image stored, long number) {
    return Objects.equals(stored.defaultVersion(), number);
  }

  /** What a user has chosen is no longer changed automatically. */
  private static GlanceImage toStore(GlanceImage before, GlanceImage after)
      throws LibraryException {
    if (PlainJson.write(after.properties()).length() > MAX_PROPERTY_CHARS) {
      throw new LibraryException("the properties of image " + after.id() + " are too large");
    }
    boolean hasSameAccess =
        before.visibility().equals(after.visibility())
            && before.members().keySet().equals(after.members().keySet());
    return after
        .withMark(Mark.LIBRARY_ACCESS, after.has(Mark.LIBRARY_ACCESS) && hasSameAccess)
        .withMark(Mark.SUPERSEDED, after.has(Mark.SUPERSEDED) && after.is("os_hidden"))
        .showing(
            after.status().equals(GlanceImage.SAVING)
                ? Map.of("status", GlanceImage.QUEUED)
                : Map.of());
  }

  /** Gives the library image of an upload the owner and protection of its OpenStack image. */
  public void applyOwnerAndLock(Image stored, GlanceImage image) throws IOException {
    applyOwner(stored, image);
    if (image.is("protected")) {
      setProtected(stored, Objects.requireNonNull(stored.defaultVersion()), true);
    }
  }

  private void applyOwner(Image stored, GlanceImage image) throws IOException {
    String owner = ProjectNames.user(image.text("owner"));
    if (!owner.equals(stored.owner())) {
      asUser(workspace ->
          new DetailChanges(workspace)
              .setOwner(new OwnerRequest(stored.name(), owner, /* allowUnknown= */ true)));
    }
  }

  /** The default version is protected by a lock, so that no edit supersedes it either. */
  private void setProtected(Image stored, long number, boolean isProtected) throws IOException {
    boolean usesLock = isDefault(stored, number);
    asUser(workspace -> {
      if (!usesLock || !isProtected) {
        new HistoryChanges(workspace)
            .setProtected(new ImageReference(stored.name(), (int) number), isProtected);
      }
      if (usesLock && isProtected && !stored.locked()) {
        new DetailChanges(workspace).lock(stored.name(), CloudImage.LOCK_REASON, false);
      } else if (usesLock && !isProtected && stored.locked()) {
        new DetailChanges(workspace).unlock(stored.name());
      }
    });
  }

  /**
   * Revokes the access of projects, and of former members, that no version admits any longer. What
   * {@code access.default} has given to accounts stays, unless the image has just been uploaded.
   */
  private void narrowAccess(Image stored, Set<String> former, boolean isUpload) throws IOException {
    IoFunction<CloudCatalog, List<AccessGrant>> revoked =
        cloud -> surplus(cloud, stored.id(), former, isUpload);
    if (!locked(revoked).isEmpty()) {
      asUser(workspace ->
          workspace.commit(
              null, catalog -> accessRecord(stored, revoked.apply(workspace.cloud(catalog)))));
    }
  }

  private static List<AccessGrant> surplus(
      CloudCatalog cloud, long imageId, Set<String> former, boolean isUpload) throws IOException {
    Image image = Objects.requireNonNull(cloud.catalog().image(imageId));
    Set<String> surplus = new TreeSet<>(image.details().access().keySet());
    surplus.removeIf(each -> !ProjectNames.matchesProjects(each) && !former.contains(each));
    cloud.records(image).values().forEach(each -> surplus.removeAll(Visibility.subjects(each)));
    if (!isUpload && cloud.hasDefaultAccess(image)) {
      surplus.remove(ImagePermissions.EVERYBODY);
    }
    return surplus.stream().map(subject -> new AccessGrant(subject, null)).toList();
  }

  private static VersionRecord accessRecord(Image image, List<AccessGrant> grants) {
    CatalogChange change = new CatalogChange.AccessChanged(image.id(), grants);
    return VersionRecord.of(change, List.of(CloudNotes.BY_CLOUD));
  }

  /** Deletes an image and removes its version. */
  public void delete(String id) throws IOException {
    CloudImage found = locked(cloud -> deleteUnlessAttached(cloud, id));
    Image stored = found.stored();
    Version version = found.version();
    Upload upload = found.image().upload();
    if (stored != null && version != null) {
      asUser(workspace -> new HistoryChanges(workspace).removeForCloud(version.id()));
      narrowAccess(stored, Visibility.subjects(found.image()), false);
    } else if (upload != null) {
      discardUpload(id, upload.name());
    }
  }

  /** The record of a version is left to that version's removal, so that both end together. */
  private static CloudImage deleteUnlessAttached(CloudCatalog cloud, String id) throws IOException {
    CloudImage found = require(cloud.resolve(cloud.start().image(id)), id);
    if (found.stored() != null && found.version() != null) {
      GlanceImage attached = cloud.record(found.stored(), found.version().id().number());
      if (attached != null && attached.id().equals(id)) {
        return found;
      }
    }
    cloud.start().delete(found.image());
    return new CloudImage(found.image(), null, null);
  }

  /** Begins the session by which other servers know that an upload is still running. */
  public Session beginUpload() throws IOException {
    return workspaces.call(workspace -> {
      workspace.requireWritable();
      return workspace.store().parts().coordination().begin();
    });
  }

  /** Whether no library image has this name, except an empty one that only the user can access. */
  public boolean isFreeName(String name) throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          Image image = catalog.image(name);
          return image == null
              || (image.versionCount() == 0
                  && image.owner().equals(user)
                  && image.details().access().isEmpty());
        }));
  }

  /** Removes the version, if any, that an unsuccessful upload has added to a library image. */
  public void discardUpload(String id, String name) throws IOException {
    asUser(workspace -> {
      Catalog catalog = workspace.intactCatalog();
      Image image = catalog.image(name);
      if (image == null || image.versionCount() != 1) {
        return;
      }
      Version version = catalog.versions(image.id(), false).getFirst();
      GlanceImage record = workspace.cloud(catalog).record(image, version.id().number());
      List<String> notes =
          VersionRecordCodec.decode(workspace.readRecord(version.recordNumber())).notes();
      if (notes.contains(CloudNotes.upload(id)) && (record == null || record.source() == null)) {
        if (image.locked()) {
          new DetailChanges(workspace).unlock(name);
        }
        new HistoryChanges(workspace).removeForCloud(version.id());
      }
    });
  }

  private CloudImage find(String id) throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> find(workspace, workspace.cloud(catalog), id)));
  }

  private static CloudImage find(Workspace workspace, CloudCatalog cloud, String id)
      throws IOException {
    return require(CloudImages.resolve(workspace, cloud, cloud.start().image(id)), id);
  }

  private static CloudImage require(@Nullable CloudImage image, String id)
      throws NotFoundException {
    if (image == null) {
      throw new NotFoundException("no image found with ID " + id);
    }
    return image;
  }

  private <T> T locked(IoFunction<CloudCatalog, T> change) throws IOException {
    return workspaces.call(workspace -> workspace.changeCloud(change));
  }

  private void asUser(Workspaces.Action action) throws IOException {
    try (Workspace workspace = workspaces.forUser(new ImagePermissions(new Principal(user)))) {
      action.run(workspace);
    }
  }
}
