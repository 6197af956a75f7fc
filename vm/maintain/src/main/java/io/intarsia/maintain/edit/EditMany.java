package io.intarsia.maintain.edit;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Edits several images one by one. A failure leaves that image unchanged, and the rest continue.
 *
 * @param mayResume whether a version may count as the result of an earlier attempt
 */
public record EditMany(
    LibraryServices library, EditImage edit, Predicate<VersionSummary> mayResume) {
  @FunctionalInterface
  public interface Listener {
    void edited(EditOutcome outcome) throws IOException;
  }

  public List<ImageReference> all() throws IOException {
    return library.list().stream().map(image -> new ImageReference(image.name(), null)).toList();
  }

  /** The images whose default version descends from {@code base} (any version, if unnumbered). */
  public List<ImageReference> derivedFrom(ImageReference base) throws IOException {
    VersionSummary from = library.show(base).summary();
    Set<ImageReference> derived = new HashSet<>();
    collect(library.provenance(base), false, from, base.hasVersion(), derived);
    List<ImageReference> images = new ArrayList<>();
    for (ImageSummary image : library.list()) {
      if (!image.name().equals(from.image())
          && derived.contains(new ImageReference(image.name(), image.defaultVersion()))) {
        images.add(new ImageReference(image.name(), null));
      }
    }
    return images;
  }

  /** Leaves out backups and the like, with a note for each. */
  public List<ImageReference> withoutPreserved(List<ImageReference> images, Consumer<String> notes)
      throws IOException {
    Map<String, String> preserved = library.releases().preserved();
    List<ImageReference> rest = new ArrayList<>();
    for (ImageReference image : images) {
      String reason = preserved.get(image.name());
      if (reason == null) {
        rest.add(image);
      } else {
        notes.accept(image.name() + " was skipped: " + reason);
      }
    }
    return rest;
  }

  private static void collect(
      ProvenanceNode node,
      boolean isDescendant,
      VersionSummary from,
      boolean onlyThatVersion,
      Set<ImageReference> derived) {
    if (isDescendant) {
      derived.add(new ImageReference(node.image(), node.version()));
    }
    boolean isBase =
        node.image().equals(from.image()) && (!onlyThatVersion || node.version() == from.version());
    for (ProvenanceNode each : node.derived()) {
      collect(each, isDescendant || isBase, from, onlyThatVersion, derived);
    }
  }

  /** Edits each image, reporting each outcome at once, and returns the number of failures. */
  public int run(
      List<ImageReference> images, EditRequest request, Progress progress, Listener listener)
      throws IOException {
    int failed = 0;
    for (ImageReference image : images) {
      EditOutcome outcome;
      try {
        VersionSummary newest = library.versions(image.name()).getLast();
        boolean done =
            mayResume.test(newest)
                && request.hasMade(library.show(newest.reference()))
                && descendsFrom(newest, library.show(image).summary());
        if (done && request.logins().isEmpty()) {
          continue;
        }
        ImageReference from = done ? new ImageReference(newest.image(), newest.version()) : image;
        CheckInResult result = edit.run(from, done ? request.onlyLogins() : request, progress);
        outcome = new EditOutcome(image.name(), result, null);
      } catch (IOException | RuntimeException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
        failed++;
        String message = e instanceof LibraryException ? e.getMessage() : e.toString();
        outcome = new EditOutcome(image.name(), null, message);
      }
      listener.edited(outcome);
    }
    return failed;
  }

  /** An edit that another version has overtaken does not descend from the default version. */
  private boolean descendsFrom(VersionSummary result, VersionSummary start) throws IOException {
    return result.version() == start.version()
        || library.ancestors(new ImageReference(result.image(), result.version())).stream()
            .anyMatch(
                each -> each.image().equals(start.image()) && each.version() == start.version());
  }
}
