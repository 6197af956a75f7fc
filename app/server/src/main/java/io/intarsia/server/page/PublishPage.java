package io.intarsia.server.page;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.command.report.JobResult;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.publish.PublishService.Published;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.job.JobWork;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** An image's publications. Publishing is a job, because it computes the checksums of all disks. */
final class PublishPage {
  /** New secret links, until their user has seen them once. Job records must not hold them. */
  private static final RecentlyUsed<List<Object>, Published> UNSEEN = new RecentlyUsed<>(1000);

  private static final Pattern IMAGE_PAGE =
      Pattern.compile("/images/(?<image>[\\w.-]+)(?:/(?<version>\\d{1,9})(?:/publish)?)?/?");

  private PublishPage() {}

  static void show(Visit visit) throws IOException {
    var details = visit.library().show(visit.version());
    ImageHeader head = ImageHeader.of(visit, ImageHeader.PUBLISH, details.summary().version());
    List<Publication> publications =
        visit.library().publishing().list().stream()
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
    values.put("job", job == null ? null : JobView.of(job));
    boolean disabled = visit.library().publishing().isDisabled();
    values.put("disabled", disabled);
    values.put("key", FormKey.random());
    values.put("open", disabled ? null : open(visit, head, publications));
    values.put("publications", publications);
    visit.show("Publishing " + head.image().name(), "publish.jte", values);
  }

  /**
   * Where to send a user who asked for the page of an image or version that is missing for them.
   *
   * @param library with administrator permissions
   * @return its download page if it is public, otherwise null
   */
  static @Nullable PageUrl publicPage(LocalServices library, Request request) throws IOException {
    Matcher page = IMAGE_PAGE.matcher(request.getHttpURI().getPath());
    if (!page.matches() || !RequestMethod.of(request).equals("GET")) {
      return null;
    }
    String name = page.group("image");
    String version = page.group("version");
    var image = library.publishing().find(name, null).orElse(null);
    if (image == null) {
      return null;
    } else if (version == null) {
      return PageUrl.of("files", name, "");
    }
    return image.versions().contains(Integer.valueOf(version))
        ? PageUrl.of("files", name, version, "")
        : null;
  }

  /** Null unless the version is public. */
  private static @Nullable Published open(Visit visit, ImageHeader head, List<Publication> all)
      throws IOException {
    VersionDownloads files = VersionDownloads.of(visit.library(), head);
    var publishing = visit.library().publishing();
    var image = publishing.find(head.image().name(), null).orElse(null);
    for (Publication each : all) {
      if (files != null
          && image != null
          && each.link() == null
          && each.versions().contains(head.version())) {
        return VersionDownloads.of(publishing.files(image, head.version()), files.details())
            .published(each, each.image());
      }
    }
    return null;
  }

  static void publish(Visit visit) throws IOException {
    int number = ImageActions.number(visit);
    ImageHeader head = ImageHeader.of(visit, ImageHeader.PUBLISH, number);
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
          Published published = library.publishing().publish(request, progress);
          if (secret) {
            UNSEEN.put(key(visit, head), published);
          }
          new JobResult("published", image.name() + "@" + published.version()).reportTo(progress);
          return null;
        };
    var job = visit.jobs().start(visit.user(), "publish", image.name(), visit.form("key"), work);
    visit.redirect(head.of("publish").with("job", job.id()));
  }

  /** A token with fewer permissions is another principal, and so never sees the secret. */
  private static List<Object> key(Visit visit, ImageHeader head) {
    return List.of(visit.library().directory(), visit.user(), head.image().id());
  }

  static void unpublish(Visit visit) throws IOException {
    String link = visit.form("link");
    String version = visit.form("public"); // a number, or "default"
    String name = visit.part("image");
    var publications = visit.library().publishing();
    if (version.isEmpty()) {
      publications.unpublish(ImageReference.parse(name), link.isEmpty() ? null : link);
    } else {
      publications.endPublic(
          ImageReference.parse(version.equals("default") ? name : name + "@" + version));
    }
    visit.redirect(PageUrl.of("images", visit.part("image"), "default", "publish"));
  }
}
