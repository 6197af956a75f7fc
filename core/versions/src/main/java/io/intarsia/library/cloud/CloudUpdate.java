package io.intarsia.library.cloud;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Member;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies one log record to the OpenStack images of a library image. Each step can be repeated, and
 * the caller saves the state last, so a crash changes nothing about the outcome.
 */
record CloudUpdate(
    CloudFiles files,
    Catalog catalog,
    CloudCatalog.Disks disks,
    ImageState state,
    VersionRecord entry) {

  /** Takes the state's name and default version from before the record, which it now reflects. */
  void follow(String oldName, long oldDefault) throws IOException {
    boolean isByCloud = entry.notes().contains(CloudNotes.BY_CLOUD);
    switch (entry.change()) {
      case CatalogChange.VersionRemoved removed -> remove(removed.id().number(), isByCloud);
      case CatalogChange.AccessChanged access ->
          changeAccess(isByCloud ? List.of() : access.grants());
      case CatalogChange.ImageRenamed _ -> rename(oldName);
      case CatalogChange.DefaultSet set when set.isFallback() -> {}
      // After a removal, this offers the version that the default has fallen back to.
      case CatalogChange.DefaultSet set when set.number() == null || set.releasesVersion() ->
          offerDefault(oldDefault);
      default -> {
        if (state.defaultVersion != oldDefault && !CloudNotes.isUpload(entry, files)) {
          offerDefault(oldDefault);
        }
      }
    }
  }

  private void remove(long number, boolean isByCloud) throws IOException {
    GlanceImage image = image(number);
    if (image != null) {
      files.delete(
          isByCloud ? Visibility.closed(image).hidden().withMark(Mark.USED, false) : image);
    }
    if (state.present.isEmpty()) {
      state.offered = 0;
    }
  }

  private void rename(String oldName) throws IOException {
    for (long number : state.present) {
      update(
          number,
          image ->
              oldName.equals(image.properties().get("name"))
                  ? image.showing(Map.of("name", state.name))
                  : image);
    }
  }

  /** A grant must not open an earlier version whose access was chosen in the cloud. */
  private void changeAccess(List<AccessGrant> grants) throws IOException {
    long current = image(state.defaultVersion) == null ? state.offered : state.defaultVersion;
    for (long number : state.present) {
      update(number, image -> withAccess(image, number == current ? grants : List.of()));
    }
  }

  private GlanceImage withAccess(GlanceImage image, List<AccessGrant> grants) {
    if (image.has(Mark.LIBRARY_ACCESS)) {
      return Visibility.following(image, state.granted, joining());
    }
    GlanceImage result = image;
    for (AccessGrant grant : grants) {
      if (grant.right() != null && !CloudNotes.isDefault(entry, grant)) {
        result = Visibility.granted(result, grant.subject(), joining());
      }
    }
    return Visibility.limited(result, state.listed);
  }

  private void offerDefault(long oldDefault) throws IOException {
    long number = state.defaultVersion;
    Version version = version(number);
    if (version == null || catalog.status(version.id()).state().wasNeverReleased()) {
      return;
    }
    if (image(number) != null) {
      update(number, image -> image.superseded(false));
    } else if (canSucceed(version)) {
      state.ids.put(
          number, NewImages.save(files, withAccess(create(version, oldDefault), List.of())));
    } else {
      return;
    }
    for (long earlier : List.of(oldDefault, state.offered)) {
      if (earlier != number) {
        update(earlier, image -> image.superseded(true));
      }
    }
    state.offered = number;
  }

  /** A version that could not be downloaded or booted must not displace an image. */
  private boolean canSucceed(Version version) throws IOException {
    Version offered = version(state.offered);
    if (offered == null || !offered.present()) {
      return true;
    }
    GlanceImage image = image(state.offered);
    if (image != null && (!image.hasData() || NewImages.holdsNoDisk(image, offered))) {
      return false;
    }
    return !disks.areSeveral(version) || disks.areSeveral(offered);
  }

  private GlanceImage create(Version version, long oldDefault) throws IOException {
    String formerId = state.ids.get(version.id().number());
    GlanceImage former = files.last(formerId);
    if (former != null && former.isOf(version)) {
      // The version was undeleted. It gets a new ID, which need not keep the free blocks.
      boolean isExact =
          former.data() == GlanceImage.Data.RAW || former.data() == GlanceImage.Data.QCOW2;
      return (isExact ? NewImages.successor(former, version, null) : former).superseded(false);
    }
    GlanceImage base = new BaseImages(files, catalog).of(version);
    GlanceImage first = NewImages.first(state, version, base, joining());
    if (formerId == null && state.offered == 0) {
      return isEditOfDeleted(version) ? Visibility.closed(first).hidden() : first;
    }
    GlanceImage offered = files.last(state.ids.get(state.offered));
    GlanceImage predecessor =
        state.ids.containsKey(oldDefault) ? files.last(state.ids.get(oldDefault)) : offered;
    if (formerId != null || predecessor == null) {
      return Visibility.closed(first).hidden(); // a record is damaged
    }
    GlanceImage successor = NewImages.successor(predecessor, version, base);
    if (!predecessor.has(Mark.SUPERSEDED) || !wasWithdrawn(offered, predecessor)) {
      return successor.superseded(false);
    }
    // Hiding is not enough, because users can list and download hidden images.
    GlanceImage closed = Visibility.closed(successor).hidden();
    return offered != null && offered.status().equals(GlanceImage.DEACTIVATED)
        ? closed.showing(Map.of("status", GlanceImage.DEACTIVATED))
        : closed;
  }

  /** An edit can end after the last image was deleted, and must not list it again. */
  private boolean isEditOfDeleted(Version version) throws IOException {
    VersionId parent = version.derivedFrom();
    String id =
        parent == null || parent.imageId() != state.image ? null : state.ids.get(parent.number());
    return id != null && files.isDeleted(id);
  }

  /** Whether the image that was offered last became less available than the one it superseded. */
  private static boolean wasWithdrawn(@Nullable GlanceImage offered, GlanceImage earlier) {
    return offered == null
        || offered.superseded(false).is("os_hidden")
        || !offered.status().equals(earlier.status())
        || !offered.visibility().equals(earlier.visibility())
        || !Visibility.subjects(offered).containsAll(Visibility.subjects(earlier));
  }

  /** One project cannot put an image into the list of another. */
  private Member joining() {
    RecordAuthor author = entry.author();
    boolean isByProject = author != null && ProjectNames.isProject(author.name());
    return new Member(isByProject ? "pending" : "accepted", time(), time());
  }

  private String time() {
    return GlanceImage.time(entry.author() == null ? Instant.EPOCH : entry.author().at());
  }

  private @Nullable Version version(long number) throws IOException {
    return number == 0 ? null : catalog.version(new VersionId(state.image, number));
  }

  private @Nullable GlanceImage image(long number) throws IOException {
    GlanceImage image = files.image(state.ids.get(number));
    // An interrupted upload can leave an ID behind whose record does not refer to the version.
    return image != null
            && image.source() != null
            && image.source().version().equals(new VersionId(state.image, number))
        ? image
        : null;
  }

  private void update(long number, UnaryOperator<GlanceImage> change) throws IOException {
    GlanceImage before = image(number);
    GlanceImage after = before == null ? null : change.apply(before);
    if (after != null && !after.equals(before)) {
      files.save(after.showing(Map.of("updated_at", time())));
    }
  }
}
