package io.intarsia.server.page;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.server.api.ByteResponse;
import io.intarsia.server.api.DownloadCoverage;
import io.intarsia.server.http.RequestMethod;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;

/**
 * Sends files from images, and directories as archives. The content is untrusted, so browsers are
 * told to download it, or to display a picture and nothing more.
 */
final class RawFile {
  private static final int HEAD_BYTES = 1 << 18;

  private RawFile() {}

  static void send(Visit visit) throws IOException {
    FilesPage.open(
        visit,
        (version, path) -> {
          HttpFields.Mutable headers = visit.response().getHeaders();
          headers
              .put("X-Content-Type-Options", "nosniff")
              .put("Content-Security-Policy", "default-src 'none'; sandbox")
              .put("Cross-Origin-Resource-Policy", "same-origin");
          switch (path.entry().type()) {
            case FILE -> sendFile(visit, path, headers);
            case DIRECTORY -> sendDirectory(visit, version, path, headers);
            case SYMLINK, CHARACTER_DEVICE, BLOCK_DEVICE, FIFO, SOCKET ->
                throw new LibraryException("not a regular file, so there is nothing to download");
          }
        });
  }

  private static void sendFile(Visit visit, StoredPath path, HttpFields.Mutable headers)
      throws IOException {
    DownloadCoverage.addHeaders(visit.library(), FilesPage.requested(visit), visit.response());
    try (ByteSource file = path.tree().open(path.entry())) {
      byte[] head = new byte[(int) Math.min(HEAD_BYTES, file.size())];
      file.read(0, head, 0, head.length);
      String picture = PictureType.of(head);
      boolean isInline = picture != null && visit.query("show") != null;
      headers.put(HttpHeader.CONTENT_TYPE, isInline ? picture : "application/octet-stream");
      headers.put(HttpHeader.CONTENT_LENGTH, file.size());
      headers.put("Content-Disposition", disposition(isInline, path.names().getLast()));
      if (!RequestMethod.isHead(visit.request())) {
        ByteResponse.copy(file, 0, file.size(), Content.Sink.asOutputStream(visit.response()));
      }
    }
  }

  private static void sendDirectory(
      Visit visit, StoredVersion version, StoredPath path, HttpFields.Mutable headers)
      throws IOException {
    PathReference directory = FilesPage.resolved(visit, version, path);
    DownloadCoverage.requireMounted(visit.library(), directory);
    ExtractPreview preview =
        visit.library().inspection().previewExtraction(List.of(directory), Progress.none());
    if (preview.refusal() != null) {
      throw new LibraryException(preview.refusal());
    }
    DownloadCoverage.addHeaders(visit.library(), directory, preview, visit.response());
    headers.put(HttpHeader.CONTENT_LENGTH, preview.archiveBytes());
    String name = path.names().isEmpty() ? visit.part("image") : path.names().getLast();
    headers.put(HttpHeader.CONTENT_TYPE, "application/x-tar");
    headers.put("Content-Disposition", disposition(false, name + ".tar"));
    if (RequestMethod.isHead(visit.request())) {
      return;
    }
    OutputStream out = Content.Sink.asOutputStream(visit.response());
    ExtractResult result = visit.library().extractTar(List.of(directory), out, Progress.none());
    if (!result.damaged().isEmpty()) {
      // the response is shorter than announced, so it cannot be mistaken for a complete one
      throw new LibraryException("some files in this directory are damaged");
    }
    out.close();
  }

  /** The Content-Disposition value (RFC 6266). */
  private static String disposition(boolean isInline, String name) {
    StringBuilder asciiName = new StringBuilder();
    StringBuilder unicodeName = new StringBuilder();
    name.codePoints()
        .forEach(point -> {
          boolean isUsual = point >= ' ' && point < 127 && "\"\\/%".indexOf(point) < 0;
          boolean isText = !ControlCharacters.has(point) && (point < 0xD800 || point > 0xDFFF);
          asciiName.append(isUsual ? (char) point : '_');
          unicodeName.appendCodePoint(isText && point != '/' ? point : '_');
        });
    return (isInline ? "inline" : "attachment")
        + "; filename=\""
        + asciiName
        + "\"; filename*=UTF-8''"
        + PageUrl.encoded(unicodeName);
  }
}
