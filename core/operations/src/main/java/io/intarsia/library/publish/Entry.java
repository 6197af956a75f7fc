package io.intarsia.library.publish;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A publication, as of one record. Replaying the later records brings it up to date. */
final class Entry {
  static final long NONE = 0;
  static final int LINK_ID_LENGTH = 8;
  long image;
  long record;
  long version; // NONE: follows the default version
  long pinned; // NONE: the newest version is the default
  long expires; // seconds since 1970; NONE: never
  boolean backups;
  String hash = ""; // of the secret; empty if public
  final TreeSet<Long> present = new TreeSet<>(); // empty once the publication has ended
  final TreeSet<Long> readable = new TreeSet<>();

  static Entry of(
      PublishService.Request request, VersionFinder.Found found, long record, List<Long> present) {
    Entry entry = new Entry();
    entry.image = found.image().id();
    entry.record = record;
    entry.version = request.image().selectsDefault() ? NONE : found.number();
    entry.pinned = Objects.requireNonNullElse(found.image().chosenDefault(), NONE);
    entry.backups = request.backups();
    entry.present.addAll(present);
    entry.readable.add((long) found.number());
    return entry;
  }

  /** Returns whether the record concerns this publication. */
  boolean apply(long number, CatalogChange change) {
    if (number <= record || present.isEmpty()) {
      return false;
    }
    record = number;
    switch (change) {
      case CatalogChange.VersionAdded c when c.id().imageId() == image ->
          present.add(c.id().number());
      case CatalogChange.VersionUndeleted(var id) when id.imageId() == image ->
          present.add(id.number());
      case CatalogChange.VersionRemoved(var id, _) when id.imageId() == image ->
          present.remove(id.number());
      case CatalogChange.DefaultSet(long id, Long to, _, _, var statuses) when id == image -> {
        pinned = to == null ? NONE : to;
        statuses.stream()
            .filter(each -> each.status().state() == ReleaseState.WITHDRAWN)
            .forEach(each -> withdraw(each.id().number()));
      }
      case CatalogChange.ImageRenamed(long id, _) when id == image -> present.clear();
      case CatalogChange.OwnerChanged(long id, _) when id == image -> present.clear();
      case CatalogChange.RecordLost _ -> present.clear(); // it may have been one of the above
      default -> {
        return false;
      }
    }
    present.removeIf(each -> version != NONE && each != version);
    readable.retainAll(present);
    pinned = present.contains(pinned) ? pinned : NONE;
    return true;
  }

  private void withdraw(long number) {
    readable.remove(number);
    if (version == number) {
      present.clear();
    }
  }

  /** {@link #NONE} unless it follows the default version. */
  long defaultVersion() {
    if (version != NONE || present.isEmpty()) {
      return NONE;
    }
    return pinned == NONE ? present.last() : pinned;
  }

  boolean hasEnded() {
    return present.isEmpty() || (expires != NONE && expires <= Instant.now().getEpochSecond());
  }

  /** Replaces an equal publication, whose numbered links stay valid. */
  void addTo(List<Entry> all) {
    for (Entry old : List.copyOf(all)) {
      if (old.image == image && old.version == version && old.hash.equals(hash)) {
        readable.addAll(old.readable);
        all.remove(old);
      }
    }
    all.add(this);
  }

  /** Ends the publications of an image, or only those with that version or link. */
  static void end(List<Entry> all, long image, long version, @Nullable String link)
      throws LibraryException {
    List<Entry> ended = new ArrayList<>(all);
    ended.removeIf(each -> each.image != image || (link != null && !each.hasId(link)));
    ended.removeIf(each -> version != NONE && !each.readable.contains(version));
    if (ended.isEmpty()) {
      throw new LibraryException(
          "no matching publication was found; run 'intarsia publish' to list the publications");
    }
    for (Entry each : ended) {
      each.readable.remove(version);
      if (version == NONE || each.version != NONE || (link != null && each.link() != null)) {
        all.remove(each);
      } else if (each.defaultVersion() == version) {
        throw new LibraryException(
            "version "
                + version
                + " is the default; to unpublish it, first choose another default with 'intarsia default'");
      }
    }
  }

  private boolean hasId(String id) {
    return id.equals(hash.isEmpty() ? PublishService.PUBLIC : link());
  }

  @Nullable String link() {
    return hash.isEmpty() ? null : hash.substring(0, LINK_ID_LENGTH);
  }

  PublishService.Publication describe(String name) {
    Instant end = expires == NONE ? null : Instant.ofEpochSecond(expires);
    return new PublishService.Publication(name, version == NONE, numbers(readable), link(), end);
  }

  static List<Integer> numbers(Collection<Long> versions) {
    return versions.stream().map(Long::intValue).toList();
  }

  void write(BodyWriter body) {
    body.i64(image).i64(record).i64(version).i64(pinned).i64(expires).u8(backups ? 1 : 0);
    Texts.write(body, hash);
    present.forEach(each -> body.signed(readable.contains(each) ? each : -each));
    body.signed(0);
  }

  Entry read(BodyReader body) throws InvalidObjectException {
    image = body.i64();
    record = body.i64();
    version = body.i64();
    pinned = body.i64();
    expires = body.i64();
    backups = body.u8() != 0;
    hash = Texts.read(body);
    for (long number = body.signed(); number != 0; number = body.signed()) {
      present.add(Math.abs(number));
      readable.add(number);
    }
    readable.retainAll(present);
    return this;
  }
}
