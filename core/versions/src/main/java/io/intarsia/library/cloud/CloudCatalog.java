package io.intarsia.library.cloud;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.cloud.GlanceImage.Source;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The OpenStack images of a store, for one operation. They follow the record log: a writer applies
 * and saves the records that the files do not reflect yet, and a reader applies them in memory. The
 * result is thus the same whichever program made a change, and whenever it is seen. Not
 * thread-safe.
 */
public final class CloudCatalog {
  /** How many records without effect on the cloud may follow the saved position. */
  private static final int MAX_LAG = 16;

  private final CloudFiles files;
  private final Catalog catalog;
  private final Disks disks;
  private final Map<Long, ImageState> states = new HashMap<>();
  private @Nullable CloudStateRebuild stateRebuild;
  private @Nullable Map<Long, ImageState> logged;
  private boolean isOpened;

  /** The last record applied; negative if the store has no cloud. */
  private long position = -1;

  private long savedPosition;

  /** Tells whether a version has more than one disk. */
  @FunctionalInterface
  public interface Disks {
    boolean areSeveral(Version version) throws IOException;
  }

  public CloudCatalog(CloudFiles files, Catalog catalog, Disks disks) {
    this.files = files;
    this.catalog = catalog;
    this.disks = disks;
  }

  /** Whether the store has ever served a cloud. The first call applies the pending records. */
  public boolean exists() throws IOException {
    if (!isOpened) {
      Long saved = files.position();
      if (saved != null && !isAhead(saved)) {
        position = saved;
        savedPosition = saved;
        catchUp();
      } else if (saved != null || !files.ids().isEmpty()) {
        rebuildMissingStates();
      }
      isOpened = true;
    }
    return position >= 0;
  }

  /**
   * Builds what an upgrade or damage has left missing, before a change alters the catalog. Returns
   * whether the store has a cloud.
   */
  public boolean prepare(CatalogChange change) throws IOException {
    long id = ImageState.imageOf(change);
    Image image = exists() && id != 0 ? catalog.image(id) : null;
    if (image != null) {
      state(image);
    }
    return exists();
  }

  /** Gives the store a cloud if it has none, and returns its files. */
  public CloudFiles start() throws IOException {
    if (!exists()) {
      rebuildMissingStates();
    }
    return files;
  }

  /** A copy of a busy store can have newer service files than records. Only a writer can tell. */
  private boolean isAhead(long record) throws IOException {
    return files.isWriter() && record > catalog.lastRecord();
  }

  private void rebuildMissingStates() throws IOException {
    position = catalog.lastRecord();
    for (Image image : catalog.images()) {
      if (!isInternal(image)) {
        ImageState state = saved(image.id());
        position = Math.min(position, (state == null ? rebuildState(image) : state).record);
      }
    }
    savePosition();
    catchUp();
  }

  private ImageState rebuildState(Image image) throws IOException {
    if (stateRebuild == null) {
      stateRebuild = new CloudStateRebuild(files, catalog);
    }
    ImageState state = stateRebuild.rebuild(image);
    states.put(image.id(), state);
    return state;
  }

  private static boolean isInternal(Image image) {
    return image.name().startsWith(".");
  }

  /** Applies the records that were added since {@link #exists} returned true. */
  public void catchUp() throws IOException {
    stateRebuild = null;
    boolean isAffected = false;
    for (long last = catalog.lastRecord(); position < last; position++) {
      isAffected |= apply(position + 1);
    }
    if (isAffected || position > savedPosition + MAX_LAG) {
      savePosition();
    }
  }

  private void savePosition() throws IOException {
    files.savePosition(position);
    savedPosition = position;
  }

  static VersionRecord logRecord(Catalog catalog, long number) throws IOException {
    byte[] payload = catalog.record(number);
    return payload == null
        ? VersionRecord.of(new CatalogChange.RecordLost())
        : VersionRecordCodec.decode(payload);
  }

  private boolean apply(long number) throws IOException {
    VersionRecord entry = logRecord(catalog, number);
    long id = ImageState.imageOf(entry.change());
    Image image = id == 0 ? null : catalog.image(id);
    if (image == null || isInternal(image)) {
      return false;
    }
    ImageState state = saved(id);
    if (state == null) {
      boolean isNew =
          catalog.versions(id, true).stream().allMatch(each -> each.recordNumber() >= number);
      state = isNew ? new ImageState(id) : rebuildState(image);
    }
    if (state.record < number) {
      String oldName = state.name;
      long oldDefault = state.defaultVersion;
      state.apply(entry);
      state.record = number;
      state.defaultVersion =
          number == catalog.lastRecord()
              ? Objects.requireNonNullElse(image.defaultVersion(), 0L)
              : state.defaultAmong(ImageState.positions(catalog, id));
      new CloudUpdate(files, catalog, disks, state, entry).follow(oldName, oldDefault);
      files.saveState(state);
    }
    return true;
  }

  private @Nullable ImageState saved(long image) throws IOException {
    ImageState state = states.get(image);
    if (state == null) {
      state = files.state(image);
      if (state == null || isAhead(state.record)) {
        return null;
      }
      states.put(image, state);
    }
    return state;
  }

  ImageState state(Image image) throws IOException {
    if (isInternal(image) || !exists()) {
      return new ImageState(image.id());
    }
    if (saved(image.id()) == null) {
      catchUp(); // the image may have been created just now
    }
    ImageState state = saved(image.id());
    return state == null ? rebuildState(image) : state;
  }

  public Catalog catalog() {
    return catalog;
  }

  /** Looks up a record's version. Returns null if that is gone, or if there is no record. */
  public @Nullable CloudImage resolve(@Nullable GlanceImage record) throws IOException {
    if (record == null) {
      return null;
    }
    Source source = record.source();
    if (source == null) {
      return new CloudImage(record, null, null);
    }
    Version version = catalog.version(source.version());
    Image image = catalog.image(source.version().imageId());
    return image == null || version == null || !version.present() || !source.isOf(version)
        ? null
        : CloudImage.of(record, image, version);
  }

  /** The stored record of a version; null if it has none. */
  public @Nullable GlanceImage record(Image image, long version) throws IOException {
    return files.image(state(image).ids.get(version));
  }

  /** The stored records of an image's versions, by number. */
  public Map<Long, GlanceImage> records(Image image) throws IOException {
    Map<Long, GlanceImage> records = new TreeMap<>();
    for (long number : state(image).present) {
      GlanceImage record = record(image, number);
      if (record != null) {
        records.put(number, record);
      }
    }
    return records;
  }

  /** Saves a record as that of a version. An unused record that the version had is dropped. */
  public void attach(GlanceImage record, Version version) throws IOException {
    ImageState state = state(Objects.requireNonNull(catalog.image(version.id().imageId())));
    long number = version.id().number();
    GlanceImage attached = CloudStateRebuild.upgraded(record, version);
    if (!record.id().equals(state.ids.get(number))) {
      if (detach(state, number)) {
        attached = attached.withMark(Mark.USED, true);
      }
      state.ids.put(number, record.id());
      state.offered = state.offered == 0 ? number : state.offered;
      files.saveState(state);
    }
    if (!attached.equals(files.image(record.id()))) {
      files.save(attached);
    }
  }

  /** Like {@link #attach}, for the record of an upload that has just received its data. */
  public void attachUpload(GlanceImage record, Version version) throws IOException {
    GlanceImage base = new BaseImages(files, catalog).of(version);
    attach(base == null ? record : BootProperties.copiedFrom(record, base), version);
  }

  /** Drops a version's record, or hides it and returns true if it is in use. */
  boolean detach(ImageState state, long number) throws IOException {
    GlanceImage record = files.image(state.ids.get(number));
    if (record != null && record.has(Mark.USED)) {
      files.save(record.superseded(true));
      return true;
    }
    if (record != null) {
      files.forget(record.id());
      state.ids.remove(number);
    }
    return false;
  }

  /** The ID for which retention must spare a version, or null. A damaged record counts as used. */
  public @Nullable String usedAs(Image image, long version) throws IOException {
    String id = state(image).ids.get(version);
    GlanceImage record = files.last(id);
    return id != null && (record == null || (record.has(Mark.USED) && !files.isDeleted(id)))
        ? id
        : null;
  }

  /** Whether a change of the default version could offer a public image. */
  public boolean isPublic(Image image) throws IOException {
    if (!exists() || !isListedForAll(image)) {
      return false;
    }
    ImageState state = state(image);
    for (long number : List.of(state.defaultVersion, state.offered)) {
      GlanceImage record = files.last(state.ids.get(number));
      if (record != null && record.visibility().equals("public")) {
        return true;
      }
    }
    return state.offered == 0 && !state.hasOnlyDefaultAccess();
  }

  /** Whether {@code access.default} has opened an image to all accounts. */
  public boolean hasDefaultAccess(Image image) throws IOException {
    return isListedForAll(image) && accessState(image).hasDefaultAccess;
  }

  /** Whether that is so, and no user has granted access to {@code @everybody} as well. */
  public boolean hasOnlyDefaultAccess(Image image) throws IOException {
    return isListedForAll(image) && accessState(image).hasOnlyDefaultAccess();
  }

  private static boolean isListedForAll(Image image) {
    return image.details().access().containsKey(ProjectNames.EVERYBODY);
  }

  /** In a store without a cloud, the first call reads the whole log. */
  private ImageState accessState(Image image) throws IOException {
    if (exists()) {
      return state(image);
    }
    if (logged == null) {
      logged = new HashMap<>();
      for (long number = 1, last = catalog.lastRecord(); number <= last; number++) {
        VersionRecord entry = logRecord(catalog, number);
        logged.computeIfAbsent(ImageState.imageOf(entry.change()), ImageState::new).apply(entry);
      }
    }
    return logged.getOrDefault(image.id(), new ImageState(image.id()));
  }

  /**
   * Whether a user who may read an image, and is no administrator, may read one version's data. An
   * account that owns the image, or that its access list names, may read all versions.
   */
  public boolean allowsReading(String user, Set<String> groups, Image image, long version)
      throws IOException {
    Set<String> listed = image.details().access().keySet();
    boolean isOwner = user.equals(image.owner());
    boolean isProject = ProjectNames.isProject(user);
    boolean isNamed =
        isOwner
            || listed.contains(user)
            || groups.stream()
                .map(group -> "@" + group)
                .anyMatch(each -> listed.contains(each) && !ProjectNames.matchesProjects(each));
    if ((isNamed && !isProject) || !exists()) {
      return true;
    }
    ImageState state = state(image);
    GlanceImage record = files.image(state.ids.get(version));
    boolean isAdmitted = isProject ? isOwner : state.hasDefaultAccess;
    if (record == null || record.source() == null) {
      return isAdmitted || (!isProject && isOpenToAccounts(state, version));
    }
    if (isAdmitted) {
      return !record.status().equals(GlanceImage.DEACTIVATED);
    }
    GlanceImage shown = Visibility.limited(record, listed);
    return shown.status().equals(GlanceImage.ACTIVE)
        && (Visibility.admitsAll(shown) || Visibility.subjects(shown).contains(user));
  }

  /** Whether all accounts may read a version that the cloud does not offer. */
  private boolean isOpenToAccounts(ImageState state, long version) throws IOException {
    GlanceImage nearest = files.last(state.ids.getOrDefault(version, state.ids.get(state.offered)));
    return nearest != null
        && nearest.has(Mark.LIBRARY_ACCESS)
        && state.granted.contains(ProjectNames.EVERYBODY);
  }
}
