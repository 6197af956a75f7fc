package io.intarsia.server.page;

import io.intarsia.command.report.JobResult;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.JobWork;
import io.intarsia.server.upload.Upload;
import io.intarsia.server.upload.Uploads;
import java.io.IOException;
import java.util.Map;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/**
 * Uploads disk images from a browser. The script sends them to the API in parts; without
 * JavaScript, the form posts here. Both ways end in a check-in job.
 */
final class UploadPage {
  private static final int MAX_SUGGESTIONS = 1000;

  private static final String CHECK_IN = "checkin";

  private UploadPage() {}

  static void show(Visit visit) throws IOException {
    visit.show(
        "Upload a disk image",
        "upload.jte",
        Map.of(
            "names",
            visit.library().list().stream().map(ImageSummary::name).limit(MAX_SUGGESTIONS).toList(),
            "image",
            visit.value("image"),
            "key",
            FormKey.random()));
  }

  /** Lets the script check the form before it sends the file. */
  static void check(Visit visit) throws IOException {
    new ImagePermissions(visit.user()).requireSending();
    request(visit, visit.form("length").equals("0"));
    visit.response().setStatus(HttpStatus.NO_CONTENT_204);
  }

  static void take(Visit visit) throws IOException {
    new ImagePermissions(visit.user()).requireSending();
    FileForm form = FileForm.open(visit.request());
    visit.form().add(form.fields());
    CheckInRequest request = request(visit, form.length() == 0);
    String key = visit.form("key");
    Job job = find(visit, request, key);
    if (job == null) {
      Uploads uploads = visit.uploads();
      Upload upload = uploads.create(visit.user(), form.length(), "");
      try {
        uploads.append(visit.user(), upload.id(), 0, form.file());
        job = find(visit, request, key);
        if (job == null) {
          JobWork work = work(visit, upload, request);
          job = visit.jobs().start(visit.user(), CHECK_IN, request.name(), key, work);
        } else {
          uploads.delete(visit.user(), upload.id());
        }
      } catch (IOException | RuntimeException e) {
        uploads.delete(visit.user(), upload.id()); // a browser cannot resume a form upload
        throw e;
      }
    }
    visit.redirect(PageUrl.of("jobs", job.id()));
  }

  /** The job that an earlier submission of the same form started. */
  private static @Nullable Job find(Visit visit, CheckInRequest request, String key)
      throws IOException {
    return visit.jobs().find(visit.user(), CHECK_IN, request.name(), key);
  }

  /** Refuses what the check-in would refuse only after the whole file has arrived. */
  private static CheckInRequest request(Visit visit, boolean isEmpty) throws IOException {
    Form form = visit.form();
    String image = form.text("image");
    form.at("image", () -> ImageReference.checkName(image));
    form.at("image", () -> visit.library().edits().requireCheckIn(image));
    String base = form.text("derived-from");
    ImageReference parent =
        base.isEmpty() ? null : form.parse("derived-from", () -> ImageReference.parse(base));
    if (parent != null) {
      form.at("derived-from", () -> visit.library().version(parent));
    }
    if (isEmpty) {
      throw form.invalid("file", "no disk image was selected, or the file is empty");
    }
    if (form.text("key").isEmpty()) {
      throw new MalformedMessageException("the form is incomplete; submit it again");
    }
    String message = form.text("message");
    return CheckInRequest.builder(image)
        .derivedFrom(parent)
        .message(message.isEmpty() ? null : message)
        .build();
  }

  private static JobWork work(Visit visit, Upload upload, CheckInRequest request) {
    Uploads uploads = visit.uploads();
    return (library, progress) -> {
      try {
        CheckInResult result =
            library.checkIn(uploads.open(visit.user(), upload.id()), request, progress);
        JobResult.of(result).reportTo(progress);
        result.requireNotRefused();
        result.warnings().forEach(progress::note);
      } finally {
        uploads.delete(visit.user(), upload.id());
      }
      return null;
    };
  }
}
