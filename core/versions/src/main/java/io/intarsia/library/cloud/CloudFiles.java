package io.intarsia.library.cloud;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.spare.CloudPosition;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The service files of the cloud: see docs/internals/formats/openstack.md. A lost file reads as
 * missing, but its ID stays taken. Not thread-safe.
 */
public final class CloudFiles {
  private static final String POSITION = "glance-position";
  private static final String IMAGES = "glance/";
  private static final String DELETED = "glance-deleted/";
  private static final String STATES = "glance-versions/";

  private final ServiceStore files;
  private final boolean isWriter;
  private final Map<String, Optional<String>> unsaved = new HashMap<>();

  /**
   * @param isWriter whether the caller holds the commit lock; otherwise changes stay in memory
   */
  public CloudFiles(ServiceStore files, boolean isWriter) {
    this.files = files;
    this.isWriter = isWriter;
  }

  boolean isWriter() {
    return isWriter;
  }

  /** Whether what this reader sees differs from the stored files. */
  public boolean hasUnsavedChanges() {
    return !unsaved.isEmpty();
  }

  /** The number of a log record up to which all have been applied. */
  @Nullable Long position() throws IOException {
    CloudPosition saved = savedPosition();
    return saved == null ? null : saved.record();
  }

  private @Nullable CloudPosition savedPosition() throws IOException {
    return CloudPosition.decode(read(POSITION, text -> text));
  }

  void savePosition(long record) throws IOException {
    boolean hasCurrentCopies =
        files.copies() == ServiceStore.Copies.MAINTAINED
            && Optional.ofNullable(savedPosition())
                .map(CloudPosition::hasCurrentCopies)
                .orElse(true);
    write(POSITION, new CloudPosition(record, hasCurrentCopies).encode());
  }

  @Nullable ImageState state(long image) throws IOException {
    return read(STATES + image, json -> ImageState.decode(image, json));
  }

  void saveState(ImageState state) throws IOException {
    write(STATES + state.image, state.encode());
  }

  /** A record as it is stored; null if the image does not exist. */
  public @Nullable GlanceImage image(@Nullable String id) throws IOException {
    return isId(id) ? read(IMAGES + id, GlanceImageCodec::decode) : null;
  }

  /** The last record of an image, even if it was deleted. */
  @Nullable GlanceImage last(@Nullable String id) throws IOException {
    GlanceImage image = image(id);
    return image == null && isId(id) ? read(DELETED + id, GlanceImageCodec::decode) : image;
  }

  /** Whether an image has or ever had this ID. */
  public boolean isTaken(String id) throws IOException {
    return isId(id) && (exists(IMAGES + id) || isDeleted(id));
  }

  boolean isDeleted(String id) throws IOException {
    return exists(DELETED + id);
  }

  /** A number that changes with an image's stored record. */
  public long stamp(String id) throws IOException {
    return files.stamp(ServicePaths.of(IMAGES + id));
  }

  public Set<String> ids() throws IOException {
    return list(IMAGES);
  }

  Set<String> deletedIds() throws IOException {
    return list(DELETED);
  }

  public void save(GlanceImage image) throws IOException {
    write(IMAGES + image.id(), GlanceImageCodec.encode(image));
  }

  /** Deletes an image, and reserves its ID for ever. */
  public void delete(GlanceImage image) throws IOException {
    write(DELETED + image.id(), GlanceImageCodec.encode(image));
    forget(image.id());
  }

  void forget(String id) throws IOException {
    write(IMAGES + id, null);
  }

  private static boolean isId(@Nullable String text) {
    return text != null
        && text.length() == 36
        && text.chars().allMatch(c -> c == '-' || HexFormat.isHexDigit(c));
  }

  private Set<String> list(String folder) throws IOException {
    Set<String> ids = new TreeSet<>();
    List<String> names = new ArrayList<>(unsaved.keySet());
    files.list(ServicePaths.FOLDER + folder).forEach(file -> names.add(ServicePaths.nameOf(file)));
    for (String name : names) {
      if (name.startsWith(folder) && isId(name.substring(folder.length()))) {
        ids.add(name.substring(folder.length()));
      }
    }
    return ids;
  }

  private boolean exists(String name) throws IOException {
    Optional<String> text = unsaved.get(name);
    return text == null ? files.exists(ServicePaths.of(name)) : text.isPresent();
  }

  private <T> @Nullable T read(String name, Function<String, T> decoder) throws IOException {
    Optional<String> text = unsaved.get(name);
    if (text != null) {
      return text.map(decoder).orElse(null);
    }
    try {
      String stored = files.read(ServicePaths.of(name));
      return stored == null ? null : decoder.apply(stored);
    } catch (DamagedException | IllegalArgumentException e) {
      DebugLog.ignored("cannot read a file of the OpenStack image service", e);
      return null;
    }
  }

  private void write(String name, @Nullable String text) throws IOException {
    if (isWriter) {
      files.write(ServicePaths.of(name), text);
    } else {
      unsaved.put(name, Optional.ofNullable(text));
    }
  }
}
