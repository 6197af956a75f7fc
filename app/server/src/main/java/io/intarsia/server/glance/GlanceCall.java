package io.intarsia.server.glance;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.user.OwnAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * A request to the Image API.
 *
 * @param path what the parts of the address stand for
 * @param library as the user has it
 */
record GlanceCall(
    Request request,
    Response response,
    Map<String, String> path,
    Library library,
    Principal user,
    ImageCatalogue images) {
  private static final int LONGEST_BODY = 1 << 20;

  /** What is done for a request. */
  @FunctionalInterface
  interface Action {
    void run(GlanceCall call) throws IOException;
  }

  /** A part of the address. */
  String part(String name) {
    return Objects.requireNonNull(path.get(name), name);
  }

  /** The project that the user works for. */
  String project() {
    return Projects.project(user.name());
  }

  /** The address of the service as the client knows it. */
  String base() {
    return base(request);
  }

  static String base(Request request) {
    return OwnAddress.of(request, "/" + GlanceHandler.PREFIX);
  }

  @Nullable Object body() throws IOException {
    return Json.read(Content.Source.asInputStream(request), LONGEST_BODY);
  }

  /** The image that the address names. */
  FoundImage image() throws IOException {
    return images.get(user, part("id"));
  }

  /**
   * The same, for a change.
   *
   * @throws GlanceException if the user lacks the right
   */
  FoundImage image(AccessRight needed) throws IOException {
    FoundImage image = image();
    return require(image, image.allows(user, needed));
  }

  /** The same, to give it data. */
  FoundImage imageForData() throws IOException {
    FoundImage image = image();
    return require(image, image.allowsData(user));
  }

  private FoundImage require(FoundImage image, boolean isAllowed) throws GlanceException {
    if (!isAllowed) {
      throw GlanceException.forbidden(
          "image "
              + image.image().id()
              + (image.owner().equals(user.name())
                  ? " is yours, but your token or project role does not permit this operation"
                  : " belongs to another project"));
    }
    return image;
  }

  /** What the user may do. */
  ImageRights rights() {
    return new ImageRights(user);
  }

  /**
   * Changes what is kept of an image, and what the library allows. An image that was checked in by
   * other ways is kept from then on.
   *
   * @throws GlanceException if it was deleted meanwhile
   */
  FoundImage change(FoundImage image, ImageChange change) throws IOException {
    ImageSummary stored = image.stored();
    GlanceImage now = save(image, change);
    if (stored != null) {
      StoredRights.update(library, stored, image.image(), now);
    }
    return new FoundImage(now, stored == null ? null : library.image(stored.name()), true);
  }

  /** Changes what is kept of an image, and nothing else. */
  GlanceImage save(FoundImage image, ImageChange change) throws IOException {
    return Objects.requireNonNull(
        images
            .saved()
            .change(
                image.image().id(),
                before -> {
                  if (before == null && image.isSaved()) {
                    throw GlanceException.missing("no image found with ID " + image.image().id());
                  }
                  return change.apply(before == null ? image.image() : before.as(image.stored()));
                }));
  }

  /** Makes another image of one. */
  @FunctionalInterface
  interface ImageChange {
    GlanceImage apply(GlanceImage before) throws IOException;
  }

  void answer(int status) {
    response.setStatus(status);
  }

  void answer(int status, Object document) throws IOException {
    send(response, status, document);
  }

  static void send(Response response, int status, Object document) throws IOException {
    byte[] bytes = Json.write(document).getBytes(StandardCharsets.UTF_8);
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
    try (OutputStream out = Content.Sink.asOutputStream(response)) {
      out.write(bytes);
    }
  }
}
