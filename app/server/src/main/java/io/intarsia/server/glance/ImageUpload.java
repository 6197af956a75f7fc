package io.intarsia.server.glance;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.Version;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/**
 * Receives image data. An upload is a check-in that also preserves the original file. Staged data
 * is checked in immediately too, so that importing it is instant.
 */
final class ImageUpload {
  private static final int MAX_NAME = 100;
  private static final String SIZE_HEADER = "X-OpenStack-Image-Size";

  private ImageUpload() {}

  static void upload(GlanceCall call) throws IOException {
    receive(call, GlanceImage.ACTIVE);
  }

  /** Receives data for a later import. */
  static void stage(GlanceCall call) throws IOException {
    receive(call, GlanceImage.STAGED);
  }

  private static void receive(GlanceCall call, String status) throws IOException {
    String type = call.request().getHeaders().get(HttpHeader.CONTENT_TYPE);
    if (type == null || !type.startsWith("application/octet-stream")) {
      throw new GlanceException(415, "image data must be sent as application/octet-stream");
    }
    FoundImage image = call.imageForData();
    String id = image.image().id();
    requireQueued(image.image());
    if (status.equals(GlanceImage.ACTIVE)) {
      requireFormats(image.image(), 400);
    }
    try (Session session = call.changes().beginUpload()) {
      session.saw(Session.ALL_SEEN);
      var upload = new GlanceImage.Upload(session.id(), name(call, image.image()));
      FoundImage saving = call.change(image, before -> requireQueued(before).withUpload(upload));
      GlanceImage.Upload interrupted = image.image().upload();
      if (interrupted != null) {
        call.changes().discardUpload(id, interrupted.name());
      }
      try {
        receive(call, saving, upload, status);
      } catch (IOException e) {
        call.changes().discardUpload(id, upload.name());
        throw e;
      }
    }
    call.answer(204);
  }

  private static List<String> missingFormats(GlanceImage image) {
    return Stream.of("disk_format", "container_format")
        .filter(format -> image.properties().get(format) == null)
        .toList();
  }

  private static void requireFormats(GlanceImage image, int httpStatus) throws GlanceException {
    List<String> missing = missingFormats(image);
    if (!missing.isEmpty()) {
      throw new GlanceException(
          httpStatus,
          "set the " + String.join(" and ", missing) + " of image " + image.id() + " first");
    }
  }

  private static GlanceImage requireQueued(GlanceImage image) throws GlanceException {
    if (!image.status().equals(GlanceImage.QUEUED)) {
      throw GlanceException.conflict(
          "image " + image.id() + " is " + image.status() + " and does not accept data");
    }
    return image;
  }

  private static void receive(
      GlanceCall call, FoundImage image, GlanceImage.Upload upload, String status)
      throws IOException {
    Long declaredBytes = declaredBytes(call);
    FileHashes hashes = new FileHashes();
    var in =
        new PushbackInputStream(
            hashes.reading(Content.Source.asInputStream(call.request())), ImageContent.HEAD_BYTES);
    byte[] head = in.readNBytes(ImageContent.HEAD_BYTES);
    in.unread(head);
    Version version = head.length == 0 ? null : store(call, image, GivenImage.ofStream(in), head);
    if (declaredBytes != null && declaredBytes != hashes.size()) {
      throw GlanceException.malformed(
          "received "
              + hashes.size()
              + " bytes, but "
              + SIZE_HEADER
              + " is "
              + declaredBytes
              + ": upload the data again");
    }
    Map<String, @Nullable Object> properties = new LinkedHashMap<>(hashes.properties());
    properties.put("status", status);
    properties.put(
        "virtual_size",
        version == null ? null : ImageContent.virtualSize(head, version.sizes().virtualBytes()));
    call.change(
        image,
        before -> {
          if (!upload.equals(before.upload())) {
            throw GlanceException.conflict("another upload to image " + before.id() + " has begun");
          }
          return before
              .with(properties)
              .withUpload(null)
              .withSource(
                  version == null ? null : new GlanceImage.Source(version, GlanceImage.Data.FILE))
              .withMark(GlanceImage.Mark.USED, true);
        });
  }

  /** A chunked request ends normally even if the client's own source was cut short. */
  private static @Nullable Long declaredBytes(GlanceCall call) throws GlanceException {
    String size = call.request().getHeaders().get(SIZE_HEADER);
    try {
      return size == null ? null : Long.valueOf(size);
    } catch (NumberFormatException e) {
      throw GlanceException.malformed(SIZE_HEADER + " must be a number, not '" + size + "'");
    }
  }

  private static Version store(GlanceCall call, FoundImage image, GivenImage data, byte[] head)
      throws IOException {
    CheckInResult result = checkIn(call, image, data, head);
    ImageReference created = new ImageReference(result.image(), result.version());
    if (missingFormats(image.image()).isEmpty()) { // otherwise the import checks it
      try (ByteSource file = call.library().openFile(created)) {
        ImageContent.require(file, image.image());
      }
    }
    VersionFinder.Found found = call.library().version(created);
    call.changes().applyOwnerAndLock(found.image(), image.image());
    return found.version();
  }

  private static CheckInResult checkIn(
      GlanceCall call, FoundImage image, GivenImage data, byte[] head) throws IOException {
    try {
      return call.library().checkIn(data, request(call, image, head), Progress.none());
    } catch (BackingNotAllowedException e) {
      throw ImageContent.dependsOnOtherFiles();
    } catch (MalformedException | UnsupportedException e) {
      throw GlanceException.malformed("the image data cannot be read: " + e.getMessage());
    }
  }

  private static CheckInRequest request(GlanceCall call, FoundImage upload, byte[] head)
      throws IOException {
    GlanceImage image = upload.image();
    return CheckInRequest.builder(Objects.requireNonNull(image.upload()).name())
        .format(ImageContent.isPlain(image, head) ? "raw" : null)
        .keepFile(true)
        .derivedFrom(SnapshotBase.of(call, upload))
        .notes(List.of(CloudNotes.upload(image.id())))
        .trust(VersionTrust.of(VersionTrust.Source.OPENSTACK))
        .build();
  }

  /**
   * Library names are unique and have no spaces, so a prefix of the ID is appended, or the whole ID
   * if that name is taken.
   */
  private static String name(GlanceCall call, GlanceImage image) throws IOException {
    Object name = image.properties().get("name");
    String plain =
        String.valueOf(name == null ? "image" : name)
            .replaceAll("[^A-Za-z0-9._-]+", "-")
            .replaceAll("^[._-]+|[._-]+$", "");
    String start =
        plain.isEmpty() ? "image-" : plain.substring(0, Math.min(plain.length(), MAX_NAME)) + "-";
    for (String end : List.of(image.id().substring(0, 8), image.id())) {
      if (call.changes().isFreeName(start + end)) {
        return start + end;
      }
    }
    return start + UUID.randomUUID();
  }

  /** Activates an image's staged data. */
  static void importStaged(GlanceCall call) throws IOException {
    Map<String, @Nullable Object> body = Json.asObject(call.body());
    Object method = Json.asObject(body.getOrDefault("method", Collections.emptyMap())).get("name");
    if (!"glance-direct".equals(method)) {
      throw GlanceException.malformed(
          "the import method must be glance-direct, not " + Json.write(method));
    }
    FoundImage image = call.imageForData();
    requireFormats(image.image(), 409);
    if (image.image().status().equals(GlanceImage.STAGED) && image.stored() != null) {
      try (ByteSource file = call.images().open(image)) {
        ImageContent.require(file, image.image());
      }
    }
    call.change(
        image,
        before -> {
          if (!before.status().equals(GlanceImage.STAGED)) {
            throw GlanceException.conflict(
                "image " + before.id() + " is " + before.status() + " and has no staged data");
          }
          return before.with("status", GlanceImage.ACTIVE);
        });
    call.answer(202);
  }
}
