package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.publish.LocalPublications;
import io.intarsia.library.publish.ModificationTimes;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.api.ByteResponse;
import io.intarsia.server.api.Validators;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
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
    LocalServices library,
    ModificationTimes times) {
  static final String JSON = "application/json";

  static NotFoundException missing() {
    return new NotFoundException("the image or file does not exist or is not published");
  }

  /** The access check. Returns null for whatever is missing, unpublished, expired or revoked. */
  @Nullable ReadableImage find(String nameOrSecret) throws IOException {
    return publications().find(nameOrSecret, user).orElse(null);
  }

  /** The only source of a version's bytes and checksums. */
  StableFiles files(ReadableImage image, int version) throws IOException {
    return publications().files(image, version);
  }

  LocalPublications publications() {
    return library.publishing();
  }

  boolean isAnonymous() {
    return user == null;
  }

  String url(String absolutePath) {
    return ServerUrl.of(request, absolutePath);
  }

  /** The value of a query parameter, or null. */
  @Nullable String query(String name) throws MalformedMessageException {
    try {
      return Request.extractQueryParameters(request).getValue(name);
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("malformed URL: " + e.getMessage());
    }
  }

  /** The value for Last-Modified of a version's files. */
  @Nullable Instant modified(ReadableImage image, int version) throws IOException {
    return times.of(image, version);
  }

  /** Redirects to a relative URL, which is right behind any proxy. */
  void redirect(String location) {
    response.setStatus(302);
    response.getHeaders().put("Location", location);
  }

  /** The file name must need no quoting. The source is not closed. */
  void send(ByteSource bytes, Validators validators, String type, @Nullable String file)
      throws IOException {
    if (file != null) {
      response.getHeaders().put("Content-Disposition", "attachment; filename=\"" + file + '"');
    }
    ByteResponse.send(response, bytes, validators, type);
  }

  void send(String text, String type) throws IOException {
    send(text, type, null);
  }

  void send(String text, String type, @Nullable Instant modified) throws IOException {
    Validators validators = new Validators(HexFormat.of().formatHex(Secrets.hash(text)), modified);
    send(new MemorySource(type, text.getBytes(StandardCharsets.UTF_8)), validators, type, null);
  }

  void sendJson(Record document) throws IOException {
    send(JsonOutput.line(document), JSON);
  }
}
