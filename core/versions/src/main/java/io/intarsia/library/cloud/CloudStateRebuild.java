package io.intarsia.library.cloud;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Member;
import io.intarsia.library.cloud.GlanceImage.Source;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Builds an {@link ImageState} from the catalog and the existing OpenStack records: when a store
 * first serves a cloud, after an upgrade from release 0.6.0, and when a state is lost.
 *
 * <p>Release 0.6.0 offered each default version without recording that. Every version that has been
 * the default therefore gets the properties that it had there, and after an upgrade its ID.
 */
final class CloudStateRebuild {
  private final CloudFiles files;
  private final Catalog catalog;
  private final Map<Long, List<GlanceImage>> existing = new HashMap<>();
  private final Set<VersionId> formerDefaults = new HashSet<>();
  private final Set<VersionId> uploads = new HashSet<>();
  private final Map<Long, ImageState> logged = new HashMap<>();

  /** Whether the store already has a cloud, so that a state must have been lost. */
  private final boolean isRecovery;

  /** Whether release 0.6.0 has served a cloud from the store. */
  private final boolean isUpgrade;

  CloudStateRebuild(CloudFiles files, Catalog catalog) throws IOException {
    this.files = files;
    this.catalog = catalog;
    this.isRecovery = files.position() != null;
    Set<String> ids = new LinkedHashSet<>(files.deletedIds());
    ids.addAll(files.ids());
    for (String id : ids) {
      GlanceImage image = files.last(id);
      if (image != null && image.source() != null) {
        existing
            .computeIfAbsent(image.source().version().imageId(), _ -> new ArrayList<>())
            .add(image);
      }
    }
    this.isUpgrade =
        !isRecovery
            && existing.values().stream().flatMap(List::stream).anyMatch(GlanceImage::isLegacy);
    readLog();
  }

  private void readLog() throws IOException {
    Map<Long, Map<Long, Integer>> positions = new HashMap<>();
    long last = catalog.lastRecord();
    for (long number = 1; number <= last; number++) {
      VersionRecord entry = CloudCatalog.logRecord(catalog, number);
      long image = ImageState.imageOf(entry.change());
      if (image == 0) {
        continue;
      }
      if (entry.change() instanceof CatalogChange.VersionAdded added
          && CloudNotes.isUpload(entry, files)) {
        uploads.add(added.id());
      }
      if (!positions.containsKey(image)) {
        positions.put(image, ImageState.positions(catalog, image));
      }
      ImageState state = logged.computeIfAbsent(image, ImageState::new);
      state.apply(entry);
      long version = state.name.startsWith(".") ? 0 : state.defaultAmong(positions.get(image));
      if (version != 0) {
        formerDefaults.add(new VersionId(image, version));
      }
    }
  }

  ImageState rebuild(Image image) throws IOException {
    ImageState state = new ImageState(image.id());
    state.record = catalog.lastRecord();
    state.name = image.name();
    state.pinned = Objects.requireNonNullElse(image.chosenDefault(), 0L);
    state.defaultVersion = Objects.requireNonNullElse(image.defaultVersion(), 0L);
    // The hold after a lost record is temporary, and is applied when an image is read.
    image
        .details()
        .access()
        .keySet()
        .forEach(each -> state.listed.add(each.replaceFirst("^held:", "")));
    List<GlanceImage> records = existing.getOrDefault(image.id(), List.of());
    rebuildGrants(state, records);
    for (GlanceImage each : records) {
      keep(state, each);
    }
    boolean hasOwnAccess = records.stream().anyMatch(each -> !each.has(Mark.LIBRARY_ACCESS));
    for (Version version : catalog.versions(image.id(), false)) {
      long number = version.id().number();
      state.present.add(number);
      if (!state.ids.containsKey(number)
          && formerDefaults.contains(version.id())
          && !catalog.status(version.id()).state().wasNeverReleased()
          && !uploads.contains(version.id())) {
        state.ids.put(number, NewImages.save(files, describe(state, image, version, hasOwnAccess)));
      }
    }
    state.offered = state.ids.containsKey(state.defaultVersion) ? state.defaultVersion : 0;
    files.saveState(state);
    return state;
  }

  /** Releases up to 0.7.0 made an image public for its default access, and it stays so. */
  private void rebuildGrants(ImageState state, List<GlanceImage> records) {
    ImageState known = logged.getOrDefault(state.image, state);
    state.granted.addAll(known.granted);
    boolean wasPublic =
        isUpgrade
            || records.stream()
                .anyMatch(each -> each.has(Mark.LIBRARY_ACCESS) && Visibility.admitsAll(each));
    if (known.hasOnlyDefaultAccess() && wasPublic) {
      state.granted.add(ProjectNames.EVERYBODY);
    } else {
      state.hasDefaultAccess =
          known.hasDefaultAccess && state.listed.contains(ProjectNames.EVERYBODY);
    }
    state.granted.retainAll(state.listed);
  }

  private void keep(ImageState state, GlanceImage image) throws IOException {
    Source source = Objects.requireNonNull(image.source());
    Version version = catalog.version(source.version());
    if (version == null || !source.isOf(version)) {
      files.delete(image.withSource(null));
      return;
    }
    state.ids.put(version.id().number(), image.id());
    if (files.isDeleted(image.id())) {
      return;
    }
    GlanceImage kept = Visibility.limited(upgraded(image, version), state.listed);
    if (!version.present()) {
      files.delete(kept);
    } else if (!kept.equals(image)) {
      files.save(kept);
    }
  }

  /** Completes a record of release 0.6.0, which did not record downloads. */
  static GlanceImage upgraded(GlanceImage image, Version version) {
    Source source = image.source();
    return source != null && image.isLegacy()
        ? image.withSource(new Source(version, source.data())).withMark(Mark.USED, true)
        : image;
  }

  private GlanceImage describe(
      ImageState state, Image image, Version version, boolean hasOwnAccess) {
    String time = GlanceImage.time(version.created());
    GlanceImage first =
        NewImages.first(state, version, null, new Member("accepted", time, time))
            .withMark(Mark.UNHASHED, false);
    GlanceImage described = isUpgrade ? NewImages.exact(first, version) : first;
    if (isRecovery && hasOwnAccess) {
      return Visibility.closed(described).hidden();
    }
    if (version.id().number() != state.defaultVersion) {
      return (hasOwnAccess ? Visibility.closed(described) : described).superseded(true);
    }
    boolean mayBeInUse =
        !existing.isEmpty()
            && (ProjectNames.isProject(image.owner()) || !Visibility.subjects(described).isEmpty());
    return described.withMark(Mark.USED, mayBeInUse);
  }
}
