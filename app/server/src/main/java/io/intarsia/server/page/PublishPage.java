package io.intarsia.server.page;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.command.report.JobResult;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.publish.PublishService.Published;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.job.JobWork;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An image's publications. Publishing is a job, because it computes the checksums of all disks. */
final class PublishPage {
  /** New secret links, until their user has seen them once. Job records must not hold them. */
  private static final RecentlyUsed<List<Object>, Published> UNSEEN = new RecentlyUsed<>(1000);

  private PublishPage() {}

  static void show(Visit visit) throws IOException {
    var details = visit.library().show(visit.version());
    ImageHead head = ImageHead.of(visit, ImageHead.PUBLISH, details.summary().version());
    List<Publication> publications =
        PublishService.of(visit.library()).list().stream()
            .filter(each -> each.image().equals(head.image().name()))
            .toList();
    Map<String, Object> values = new HashMap<>(Map.of("head", head, "details", details));
    String id = visit.value("job");
    var job = id.isEmpty() ? null : visit.jobs().find(visit.user(), id);
    if (job != null && !job.isFinished()) {
      visit.response().getHeaders().put("Refresh", "2");
    } else {
      values.put("secret", UNSEEN.known(key(visit, head)));
      UNSEEN.forget(key(visit, head));
    }
    values.put("job", job == null ? null : ShownJob.of(job));
    boolean disabled = ((StoredPublications) PublishService.of(visit.library())).isDisabled();
    values.put("disabled", disabled);
    values.put("key", FormKey.random());
    values.put("open", disabled ? null : open(visit, head, publications));
    values.put("publications", publications);
    visit.show("Publishing " + head.image().name(), "publish.jte", values);
  }

  /** Null unless the version is public. A later default version has no checksum yet. */
  private static @Nullable Published open(Visit visit, ImageHead head, List<Publication> all)
      throws IOException {
    Downloads files = Downloads.of(visit.library(), head);
    for (Publication each : all) {
      if (files != null && each.link() == null && each.versions().contains(head.version())) {
        String id = files.details().summary().id();
        var digest = StableFiles.of(visit.library()).known(id, StableFiles.Kind.QCOW2, 0);
        String sum = digest == null ? "CHECKSUM" : digest.sha256();
        return new Published(
            each, each.image(), head.version(), sum, files.isBox(), files.original());
      }
    }
    return null;
  }

  static void publish(Visit visit) throws IOException {
    int number = ImageActions.number(visit);
    ImageHead head = ImageHead.of(visit, ImageHead.PUBLISH, number);
    String days = visit.form("days"); // of a secret link; 0 for no expiry
    if (!head.mayPublish()) {
      throw new NotAllowedException("only the owner or an administrator can publish this image");
    } else if (!days.matches("public|\\d{1,4}")) {
      throw new MalformedMessageException("select who can download the image");
    }
    boolean secret = !days.equals("public");
    boolean follows = !visit.form("follow").isEmpty() && number == head.image().defaultVersion();
    var image = new ImageReference(head.image().name(), follows ? null : number);
    long seconds = secret ? Duration.ofDays(Long.parseLong(days)).toSeconds() : 0;
    var request =
        new PublishService.Request(image, secret, seconds, !visit.form("backups").isEmpty());
    JobWork work =
        (library, progress) -> {
          Published made = PublishService.of(library).publish(request, progress);
          if (secret) {
            UNSEEN.put(key(visit, head), made);
          }
          new JobResult("published", image.name() + "@" + made.version()).tell(progress);
          return null;
        };
    var job = visit.jobs().start(visit.user(), "publish", image.name(), visit.form("key"), work);
    visit.redirect(head.of("publish").with("job", job.id()));
  }

  /** A token with fewer rights is another principal, and so never sees the secret. */
  private static List<Object> key(Visit visit, ImageHead head) {
    return List.of(visit.library().directory(), visit.user(), head.image().id());
  }

  static void unpublish(Visit visit) throws IOException {
    String link = visit.form("link");
    PublishService.of(visit.library())
        .unpublish(ImageReference.parse(visit.part("image")), link.isEmpty() ? null : link);
    visit.redirect(Address.of("images", visit.part("image"), "default", "publish"));
  }
}
