package io.intarsia.library.attempt;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When the timer of each host and user last completed a run of {@code patch}. Specified in
 * docs/internals/formats/service.md.
 */
public record PatchTimers(Workspace workspace) {
  private static final String FILE = "patch/timers";
  private static final EntryList<Entry> LIST =
      new EntryList<>("timers of patch", Entry::write, Entry::read);

  private static final Duration USUAL_INTERVAL = Duration.ofDays(1);

  /** The timer's random delay, and the time limit of its service. */
  private static final Duration MAX_RUN = Duration.ofDays(1);

  /** After that, a timer counts as turned off on purpose. */
  private static final Duration REMEMBERED = Duration.ofDays(30);

  private static final int MAX_HOSTS_PER_USER = 20;
  private static final int MAX_HOST_LENGTH = 255;

  /**
   * A timer whose next run should have ended by now.
   *
   * @param finished when its last run did
   */
  public record Stopped(String host, String user, Instant finished) {}

  private record Entry(
      String host, String user, Instant finished, Instant next, List<Long> images) {
    void write(BodyWriter body) {
      Texts.write(body, host);
      Texts.write(body, user);
      body.varint(finished.getEpochSecond()).varint(next.getEpochSecond()).varint(images.size());
      images.forEach(body::varint);
    }

    static Entry read(BodyReader body) throws InvalidObjectException {
      return new Entry(
          Texts.read(body),
          Texts.read(body),
          time(body),
          time(body),
          body.list(ServiceFiles.MAX_BYTES, 1, () -> body.varint(Long.MAX_VALUE)));
    }

    private static Instant time(BodyReader body) throws InvalidObjectException {
      return Instant.ofEpochSecond(body.varint(Instant.MAX.getEpochSecond()));
    }

    boolean isForgotten(Instant now) {
      return now.minus(MAX_RUN).minus(REMEMBERED).isAfter(next);
    }
  }

  /**
   * Records a completed run. Ignores the images whose versions the user may not release.
   *
   * @param next null if it is unknown
   */
  public void record(String host, @Nullable Instant next, List<String> images) throws IOException {
    ImagePermissions permissions = workspace.permissions();
    List<Long> ids =
        workspace.read(catalog -> {
          List<Long> found = new ArrayList<>();
          for (String name : images.stream().distinct().toList()) {
            Image image = catalog.image(name);
            if (image != null && permissions.mayRelease(image)) {
              found.add(image.id());
            }
          }
          return found;
        });
    if (ids.isEmpty()) {
      return;
    }
    Instant now = workspace.now();
    Entry entry =
        new Entry(
            host.substring(0, Math.min(host.length(), MAX_HOST_LENGTH)),
            permissions.principal().name(),
            now,
            next == null ? now.plus(USUAL_INTERVAL) : next.isAfter(now) ? next : now,
            ids);
    ServiceFiles.changeOrBeginAnew(
        workspace,
        FILE,
        text -> {
          List<Entry> entries = LIST.decode(FILE, text);
          entries.removeIf(each ->
              each.isForgotten(now)
                  || (each.user.equals(entry.user) && each.host.equals(entry.host)));
          List<Entry> own = entries.stream().filter(each -> each.user.equals(entry.user)).toList();
          if (own.size() >= MAX_HOSTS_PER_USER) {
            entries.remove(own.getFirst());
          }
          entries.add(entry);
          return LIST.encode(entries);
        });
  }

  /**
   * Those that concern the user: as an administrator, as the timer's user, or as the owner of one
   * of its images. An image that another timer has patched since does not count.
   */
  public List<Stopped> stopped(Instant now) throws IOException {
    List<Entry> entries = LIST.decode(FILE, ServiceFiles.read(workspace, FILE));
    List<Stopped> stopped = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (now.minus(MAX_RUN).isAfter(entry.next) && !entry.isForgotten(now)) {
        Set<Long> left = new HashSet<>(entry.images);
        entries.subList(i + 1, entries.size()).forEach(later -> later.images.forEach(left::remove));
        if (workspace.read(catalog -> concernsUser(catalog, entry, left))) {
          stopped.add(new Stopped(entry.host, entry.user, entry.finished));
        }
      }
    }
    return stopped;
  }

  private boolean concernsUser(Catalog catalog, Entry entry, Set<Long> images) throws IOException {
    Principal user = workspace.permissions().principal();
    for (long id : images) {
      Image image = catalog.image(id);
      if (image != null
          && image.defaultVersion() != null
          && workspace.permissions().maySee(image)
          && (user.administrator()
              || user.name().equals(entry.user)
              || user.name().equals(image.owner()))) {
        return true;
      }
    }
    return false;
  }
}
