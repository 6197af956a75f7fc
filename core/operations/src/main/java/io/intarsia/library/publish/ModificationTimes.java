package io.intarsia.library.publish;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * When each version last appeared under a URL: it was added, became the default, or its image was
 * renamed. Clients that compare dates follow the {@code default} link to a numbered one, so an
 * older version must look newer once it is the default again. The times under one image name
 * increase by at least a second, regardless of the clocks. Thread-safe.
 */
public final class ModificationTimes {
  private static final class History {
    String name = "";
    @Nullable Long pinned;
    final TreeSet<Long> present = new TreeSet<>();
    final Map<Long, Long> secondsByVersion = new HashMap<>();

    long defaultVersion() {
      return pinned != null ? pinned : present.isEmpty() ? 0 : present.last();
    }
  }

  private final Workspaces workspaces;
  private final Map<Long, History> images = new HashMap<>();
  private final Map<String, Long> lastSecondByName = new HashMap<>();
  private long lastRecord;

  /** The time of the last record that has one. */
  private long recordSeconds;

  ModificationTimes(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

  /**
   * Null if the version's record is lost. The first call reads all records; later calls read only
   * new ones.
   */
  public synchronized @Nullable Instant of(ReadableImage image, int version) throws IOException {
    workspaces.run(this::catchUp);
    Long seconds = history(image.id()).secondsByVersion.get((long) version);
    return seconds == null ? null : Instant.ofEpochSecond(seconds);
  }

  private void catchUp(Workspace workspace) throws IOException {
    Catalog catalog = workspace.catalog();
    for (long end = catalog.lastRecord(); lastRecord < end; lastRecord++) {
      byte[] kept = catalog.record(lastRecord + 1);
      try {
        apply(
            VersionRecordCodec.decode(kept == null ? workspace.readRecord(lastRecord + 1) : kept));
      } catch (StoreException e) {
        // verify reports the damage, which need not stop downloads
      }
    }
  }

  private void apply(VersionRecord record) {
    if (record.author() != null) {
      recordSeconds = record.author().at().getEpochSecond();
    } else if (record.change() instanceof CatalogChange.VersionAdded added) {
      recordSeconds = added.created().getEpochSecond();
    }
    switch (record.change()) {
      case CatalogChange.VersionAdded added -> {
        History image = history(added.id().imageId());
        image.name = image.name.isEmpty() ? added.imageName() : image.name;
        image.present.add(added.id().number());
        image.secondsByVersion.put(added.id().number(), nextSecond(image));
      }
      case CatalogChange.VersionRemoved(VersionId id, _) ->
          changeDefault(
              id.imageId(),
              image -> {
                image.present.remove(id.number());
                image.pinned = Objects.equals(image.pinned, id.number()) ? null : image.pinned;
              });
      case CatalogChange.VersionUndeleted(VersionId id) ->
          changeDefault(id.imageId(), image -> image.present.add(id.number()));
      case CatalogChange.DefaultSet(long id, Long number, _, _, _) ->
          changeDefault(id, image -> image.pinned = number);
      case CatalogChange.ImageRenamed(long id, String name) -> {
        History image = history(id);
        image.name = name;
        long now = nextSecond(image);
        image.secondsByVersion.replaceAll((_, _) -> now);
      }
      default -> {}
    }
  }

  private void changeDefault(long id, Consumer<History> change) {
    History image = history(id);
    long before = image.defaultVersion();
    change.accept(image);
    if (image.defaultVersion() != before && !image.present.isEmpty()) {
      image.secondsByVersion.put(image.defaultVersion(), nextSecond(image));
    }
  }

  private History history(long id) {
    return images.computeIfAbsent(id, _ -> new History());
  }

  private long nextSecond(History image) {
    return lastSecondByName.merge(
        image.name, recordSeconds, (last, now) -> Math.max(last + 1, now));
  }
}
