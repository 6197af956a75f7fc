package io.intarsia.server.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.live.LiveState;
import io.intarsia.live.LiveStates;
import io.intarsia.server.api.CommandWork;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.JobWork;
import io.intarsia.server.page.FormKey;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The page of one live image, with its commit form. */
final class LivePage {
  private static final String COMMIT = "commit";

  private LivePage() {}

  static void show(Visit visit) throws IOException {
    LiveImageView live = LiveImageView.of(visit);
    visit.show(
        live.name(),
        "live/image.jte",
        Map.of("live", live, "defaultImage", defaultImage(visit, live), "key", FormKey.random()));
  }

  /**
   * The target image to suggest for a commit; "" if the user must specify one. It is never the
   * image that an uncommitted live image was cloned from.
   */
  private static String defaultImage(Visit visit, LiveImageView live) throws IOException {
    LiveRecord.Base base = live.readableBase();
    if (live.record().formerName() != null) {
      return live.name();
    }
    if (base == null || !live.record().wasCommitted()) {
      return "";
    }
    try {
      ImageSummary image = visit.library().image(base.image());
      ImagePermissions permissions = new ImagePermissions(visit.user());
      return permissions.mayAdd(image.name(), image.owner(), image.details()) ? image.name() : "";
    } catch (NotFoundException e) {
      return ""; // all of its versions were removed
    }
  }

  /** Runs the commit command as a job. */
  static void commit(Visit visit) throws IOException {
    String name = visit.part("live");
    String seen = visit.form("seen");
    requireSameLocalImage(visit.library(), name, seen);
    JobWork command = CommandWork.of(words(visit, name));
    JobWork work =
        (library, progress) -> {
          requireSameLocalImage(library, name, seen); // the job may have been queued for a while
          String document = command.run(library, progress);
          noteBase(library, name, progress);
          return document;
        };
    String key = visit.form("key");
    Job job = visit.jobs().start(visit.user(), COMMIT, name, key.isEmpty() ? null : key, work);
    visit.redirect(PageUrl.of("jobs", job.id()));
  }

  /** Logs the new backing version, unless the live image has been discarded. */
  private static void noteBase(LibraryServices library, String name, Progress progress)
      throws IOException {
    for (LiveRecord live : library.liveRecords().list()) {
      LiveRecord.Base base = live.base();
      if (live.name().equals(name) && base != null) {
        progress.note("'" + name + "' is backed by " + base.name());
      }
    }
  }

  /** Allows writes since the page was shown: they belong in the version. */
  private static void requireSameLocalImage(LibraryServices library, String name, String seen)
      throws IOException {
    LiveState now = new LiveStates(library).find(name);
    if (!now.isSameImage(seen)) {
      now.require(seen);
    }
    if (!now.record().isHere()) {
      throw new LibraryException(
          "host %s has the uncommitted changes of '%s': run 'intarsia commit %s NEW_IMAGE' there"
              .formatted(now.image().host(), name, name));
    }
  }

  private static List<String> words(Visit visit, String name) throws IOException {
    List<String> words = new ArrayList<>(List.of(COMMIT));
    if (!visit.form("message").isEmpty()) {
      words.add("--message=" + visit.form("message"));
    }
    if (!visit.form("keep-default").isEmpty()) {
      words.add("--keep-default");
    }
    if (!visit.form("replace").isEmpty()) {
      words.add("--replace");
    }
    words.addAll(List.of("--", name));
    String image = visit.form("image");
    if (!image.isEmpty()) {
      visit.form().at("image", () -> ImageReference.checkName(image));
      words.add(image);
    }
    return words;
  }
}
