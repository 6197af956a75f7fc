package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.library.Library;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.api.ByteAnswer;
import io.intarsia.server.user.OwnAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** A request to a site. The library is an administrator's: read only what {@link #find} allows. */
record Download(
    Request request,
    Response response,
    List<String> path,
    @Nullable Principal user,
    Library library) {
  static NotFoundException missing() {
    return new NotFoundException("the image or file does not exist or is not published");
  }

  /** The access check. Returns null for whatever is missing, unpublished, expired or revoked. */
  @Nullable ReadableImage find(String nameOrSecret) throws IOException {
    return ((StoredPublications) PublishService.of(library)).find(nameOrSecret, user).orElse(null);
  }

  boolean isAnonymous() {
    return user == null;
  }

  String url(String absolutePath) {
    return OwnAddress.of(request, absolutePath);
  }

  /** The file name must need no quoting. The source is not closed. */
  void send(ByteSource bytes, String tag, String type, @Nullable String file) throws IOException {
    if (file != null) {
      response.getHeaders().put("Content-Disposition", "attachment; filename=\"" + file + '"');
    }
    ByteAnswer.send(response, bytes, tag, type);
  }

  void send(String text, String type) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    send(new MemorySource(type, bytes), HexFormat.of().formatHex(Secrets.hash(text)), type, null);
  }
}
