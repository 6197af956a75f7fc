package io.intarsia.server.glance;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.server.api.ByteAnswer;
import io.intarsia.server.api.ByteRange;
import io.intarsia.server.http.RequestMethod;
import java.io.IOException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;

/** Downloads an image's file, or a range of it. */
final class ImageDownload {
  private ImageDownload() {}

  static void run(GlanceCall call) throws IOException {
    FoundImage found = call.image();
    GlanceImage image = found.image();
    if (image.status().equals(GlanceImage.DEACTIVATED) && !call.rights().seesAll()) {
      throw GlanceException.forbidden("image " + image.id() + " is deactivated");
    }
    if (!image.hasData() || found.stored() == null) {
      call.answer(204);
      return;
    }
    try (ByteSource file =
        found.isSaved() && image.properties().get("checksum") != null
            ? call.library().openFile(found.version())
            : disk(call, found.version())) {
      ImageContent.require(file, image);
      send(call, image, file);
    }
  }

  /** The disk of a version that was checked in directly. */
  private static ByteSource disk(GlanceCall call, ImageReference version) throws IOException {
    int disks = call.library().show(version).disks().size();
    if (disks > 1) {
      throw GlanceException.conflict(
          version
              + " has "
              + disks
              + " disks and cannot be downloaded as one file: use 'intarsia checkout'");
    }
    return call.library().openDisk(version, 0);
  }

  private static void send(GlanceCall call, GlanceImage image, ByteSource file) throws IOException {
    String wanted = call.request().getHeaders().get(HttpHeader.RANGE);
    ByteRange range = wanted == null ? null : ByteRange.asked(wanted, file.size());
    long from = range == null ? 0 : range.from();
    long to = range == null ? file.size() : range.to();
    HttpFields.Mutable headers = call.response().getHeaders();
    headers.put(HttpHeader.ACCEPT_RANGES, "bytes");
    if (range != null && range.isEmpty()) {
      headers.put(HttpHeader.CONTENT_RANGE, "bytes */" + file.size());
      throw new GlanceException(
          416,
          "the requested range starts beyond the end of the image (" + file.size() + " bytes)");
    }
    headers.put(HttpHeader.CONTENT_TYPE, "application/octet-stream");
    headers.put(HttpHeader.CONTENT_LENGTH, to - from);
    if (range != null) {
      call.answer(206);
      headers.put(HttpHeader.CONTENT_RANGE, "bytes " + from + "-" + (to - 1) + "/" + file.size());
    } else if (image.properties().get("checksum") instanceof String md5) {
      headers.put("Content-MD5", md5);
    }
    if (!RequestMethod.isHead(call.request())) {
      ByteAnswer.copy(file, from, to, Content.Sink.asOutputStream(call.response()));
    }
  }
}
