package io.intarsia.library.attempt;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The versions that the recent runs of {@code patch} have released or left as candidates. Specified
 * in docs/internals/formats/service.md.
 */
public record RunSummaries(Workspace workspace) {
  private static final String FILE = "patch/summaries";
  private static final EntryList<Entry> LIST =
      new EntryList<>("runs of patch", Entry::write, Entry::read);

  /** Outlasts a weekend on which no notification can be sent. */
  private static final Duration LIFETIME = Duration.ofDays(4);

  /** A run that has been silent for this long was killed. */
  private static final Duration MAX_SILENCE = Duration.ofHours(12);

  private static final int MAX_ENTRIES_PER_USER = 10_000;

  /**
   * What one run has done with the images of one owner.
   *
   * @param run unique among the runs
   */
  public record Summary(
      String run, String owner, List<ImageReference> released, List<ImageReference> candidates) {}

  /**
   * @param due from when the run counts as ended
   */
  private record Entry(String user, long run, VersionId version, Instant due) {
    void write(BodyWriter body) {
      Texts.write(body, user);
      body.i64(run).varint(version.imageId()).varint(version.number());
      body.varint(due.getEpochSecond());
    }

    static Entry read(BodyReader body) throws InvalidObjectException {
      return new Entry(
          Texts.read(body),
          body.i64(),
          new VersionId(body.varint(Long.MAX_VALUE), body.varint(Long.MAX_VALUE)),
          Instant.ofEpochSecond(body.varint(Instant.MAX.getEpochSecond())));
    }
  }

  /** Adds versions to one of the user's runs. */
  public void add(long run, List<ImageReference> versions, boolean isFinished) throws IOException {
    String user = workspace.permissions().principal().name();
    Instant now = workspace.now();
    Instant due = isFinished ? now : now.plus(MAX_SILENCE);
    List<VersionId> added = new ArrayList<>();
    for (ImageReference each : versions) {
      VersionFinder.Found found = VersionFinder.version(workspace, each);
      workspace.permissions().requireRelease(found.image());
      added.add(found.version().id());
    }
    workspace.permissions().requireSending();
    ServiceFiles.changeOrBeginAnew(
        workspace,
        FILE,
        text -> {
          List<Entry> entries = LIST.decode(FILE, text);
          entries.removeIf(each -> each.due.plus(LIFETIME).isBefore(now));
          entries.replaceAll(each ->
              each.run == run && each.user.equals(user)
                  ? new Entry(user, run, each.version, due)
                  : each);
          long own = entries.stream().filter(each -> each.user.equals(user)).count();
          added.stream()
              .limit(Math.max(0, MAX_ENTRIES_PER_USER - own))
              .forEach(version -> entries.add(new Entry(user, run, version, due)));
          return LIST.encode(entries.stream().distinct().toList());
        });
  }

  /** Those of the user's own images, or all for an administrator. */
  public List<Summary> list(Instant now) throws IOException {
    List<Entry> entries = LIST.decode(FILE, ServiceFiles.read(workspace, FILE));
    entries.removeIf(each -> now.isBefore(each.due) || now.isAfter(each.due.plus(LIFETIME)));
    return entries.isEmpty() ? List.of() : workspace.read(catalog -> summaries(catalog, entries));
  }

  /** What the runs in progress have made so far, of the images that the user can see. */
  public List<ImageReference> unfinished(Instant now) throws IOException {
    List<Entry> entries = LIST.decode(FILE, ServiceFiles.read(workspace, FILE));
    entries.removeIf(each -> !now.isBefore(each.due));
    return workspace.read(catalog -> {
      List<ImageReference> versions = new ArrayList<>();
      for (Entry entry : entries) {
        Image image = catalog.image(entry.version.imageId());
        if (image != null && workspace.permissions().maySee(image)) {
          versions.add(new ImageReference(image.name(), Math.toIntExact(entry.version.number())));
        }
      }
      return versions;
    });
  }

  private List<Summary> summaries(Catalog catalog, List<Entry> entries) throws IOException {
    Principal user = workspace.permissions().principal();
    Map<String, Summary> summaries = new TreeMap<>();
    for (Entry entry : entries) {
      Image image = catalog.image(entry.version.imageId());
      Version version = catalog.version(entry.version);
      if (image == null
          || version == null
          || !version.present()
          || !workspace.permissions().maySee(image)
          || !(user.administrator() || image.owner().equals(user.name()))) {
        continue;
      }
      ReleaseState state = catalog.status(entry.version).state();
      if (state == ReleaseState.RELEASED || state == ReleaseState.CANDIDATE) {
        String run = entry.user + "/" + Long.toHexString(entry.run);
        Summary summary =
            summaries.computeIfAbsent(
                image.owner() + " " + run,
                _ -> new Summary(run, image.owner(), new ArrayList<>(), new ArrayList<>()));
        (state == ReleaseState.RELEASED ? summary.released : summary.candidates)
            .add(new ImageReference(image.name(), Math.toIntExact(entry.version.number())));
      }
    }
    return List.copyOf(summaries.values());
  }
}
