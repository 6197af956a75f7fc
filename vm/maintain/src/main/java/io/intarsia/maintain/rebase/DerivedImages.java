package io.intarsia.maintain.rebase;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rebases all descendants of an image, parents before their children. */
public final class DerivedImages {
  private final LibraryServices library;
  private final Rebase rebase;
  private final boolean buildsOnCandidates;
  private final Set<String> tried = new HashSet<>();

  /** The new versions that the user wants to test first. Their descendants are built on them. */
  private final Map<String, ImageReference> candidates = new HashMap<>();

  public DerivedImages(Systems systems, boolean buildsOnCandidates) {
    this.buildsOnCandidates = buildsOnCandidates;
    this.library = systems.library();
    this.rebase = new Rebase(systems);
  }

  /** The result for an image, or the problem that left it unchanged. */
  public record Outcome(String image, @Nullable RebaseResult result, @Nullable String problem) {}

  /**
   * Rebases all descendants. After a failure, continues with those that do not depend on the failed
   * image.
   */
  public void run(
      String base, RebaseRequest request, Progress progress, IoConsumer<Outcome> visitor)
      throws IOException {
    library.image(base); // a mistyped or hidden name must not pass as up to date
    Map<String, String> preserved = library.releases().preserved();
    while (true) {
      Map<String, OutdatedImage> outdated = outdated(base, preserved, progress);
      OutdatedImage next = null;
      for (OutdatedImage each : outdated.values()) {
        if (!tried.contains(each.image()) && waitsFor(each, outdated) == null) {
          next = each;
          break;
        }
      }
      if (next == null) {
        reportWaiting(outdated, visitor);
        return;
      }
      tried.add(next.image());
      Outcome outcome = run(next, request, progress);
      visitor.accept(outcome);
      CheckInResult created = outcome.result == null ? null : outcome.result.version();
      if (created != null && buildsOnCandidates) {
        addCandidate(new ImageReference(created.image(), created.version()));
      }
    }
  }

  private void addCandidate(ImageReference version) throws IOException {
    VersionStatus status = library.show(version).summary().status();
    if (status.state() == ReleaseState.CANDIDATE && status.conflicts() == null) {
      candidates.put(version.name(), version);
    }
  }

  private Outcome run(OutdatedImage image, RebaseRequest request, Progress progress)
      throws IOException {
    ImageReference version = new ImageReference(image.image(), image.version());
    if (image.hasHiddenParent()) {
      return new Outcome(
          version.toString(),
          null,
          "you cannot read the image that it is derived from; ask for read permission");
    }
    try {
      ImageReference newest = ImageReference.parse(image.newest());
      if (library.show(newest).summary().status().state() != ReleaseState.RELEASED) {
        return new Outcome(version.toString(), null, newest + " has not been released");
      }
      newest = candidates.getOrDefault(newest.name(), newest);
      return new Outcome(version.toString(), rebase.run(version, newest, request, progress), null);
    } catch (IOException | RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      String problem = e instanceof LibraryException ? e.getMessage() : e.toString();
      return new Outcome(version.toString(), null, problem);
    }
  }

  private void reportWaiting(Map<String, OutdatedImage> outdated, IoConsumer<Outcome> visitor)
      throws IOException {
    for (OutdatedImage each : outdated.values()) {
      if (!tried.contains(each.image())) {
        visitor.accept(
            new Outcome(
                each.image() + "@" + each.version(),
                null,
                "its ancestor " + waitsFor(each, outdated) + " must be rebased first"));
      }
    }
  }

  /**
   * The images that are outdated relative to the base, or to an image between them and the base.
   */
  private Map<String, OutdatedImage> outdated(
      String base, Map<String, String> preserved, Progress progress) throws IOException {
    Map<String, OutdatedImage> found = new LinkedHashMap<>();
    for (OutdatedImage each : library.outdated()) {
      List<String> ancestors = ancestors(each);
      int nearest = ancestors.indexOf(ImageReference.parse(each.base()).name());
      if (nearest < 0 || nearest > ancestors.indexOf(base)) {
        continue;
      }
      if (!preserved.containsKey(each.image())) {
        found.put(each.image(), each);
      } else if (tried.add(each.image())) {
        progress.note(each.image() + " was skipped: " + preserved.get(each.image()));
      }
    }
    Map<String, OutdatedImage> all = Map.copyOf(found);
    found.values().removeIf(each -> !isDue(each, all));
    return found;
  }

  /**
   * Whether the image can be rebased: now, after others among the given ones, or with permission.
   */
  private static boolean isDue(OutdatedImage image, Map<String, OutdatedImage> all) {
    OutdatedImage first = image;
    for (int i = 0; i < all.size() && first != null && first.waitsFor() != null; i++) {
      if (first.hasHiddenParent()) {
        return true;
      }
      first = all.get(first.waitsFor());
    }
    return first != null && first.canRebase();
  }

  private @Nullable String waitsFor(OutdatedImage image, Map<String, OutdatedImage> outdated)
      throws IOException {
    for (String ancestor : ancestors(image)) {
      if (!ancestor.equals(image.image())
          && outdated.containsKey(ancestor)
          && !candidates.containsKey(ancestor)) {
        return ancestor;
      }
    }
    return null;
  }

  private List<String> ancestors(OutdatedImage image) throws IOException {
    return library.ancestors(new ImageReference(image.image(), image.version())).stream()
        .map(Ancestor::image)
        .toList();
  }
}
