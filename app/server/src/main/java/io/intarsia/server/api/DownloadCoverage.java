package io.intarsia.server.api;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.LocalServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Response;

/**
 * Tells a client what a file or archive does not cover, since the body has no room for warnings.
 */
public final class DownloadCoverage {
  private static final String HEADER = "Intarsia-Not-Examined";

  /** Together these stay below the 4 KiB that proxies commonly allow for all headers. */
  private static final int MAX_HEADERS = 5;

  private static final int MAX_LENGTH = 400;

  private DownloadCoverage() {}

  /** Adds a header for each part that was not examined and may affect the path. */
  public static void addHeaders(LocalServices library, PathReference path, Response response)
      throws IOException {
    addWarnings(library.coverage().ofPath(path).stream().map(Unexamined::text).toList(), response);
  }

  /** The same for an archive, followed by the mounts and files that it lacks. */
  public static void addHeaders(
      LocalServices library, PathReference path, ExtractPreview preview, Response response)
      throws IOException {
    Stream<String> parts =
        library.coverage().ofPath(path).stream()
            .filter(part -> !part.isMount())
            .map(Unexamined::text);
    addWarnings(Stream.concat(parts, preview.warnings().stream()).toList(), response);
  }

  private static void addWarnings(List<String> warnings, Response response) {
    warnings.stream()
        .limit(MAX_HEADERS)
        .forEach(text -> response.getHeaders().add(HEADER, encode(text)));
    if (warnings.size() > MAX_HEADERS) {
      response.getHeaders().add(HEADER, "and " + (warnings.size() - MAX_HEADERS) + " more");
    }
  }

  /** Refuses a directory that is empty only because its mount was not followed. */
  public static void requireMounted(LocalServices library, PathReference path) throws IOException {
    MountedPath found;
    try (OpenTrees trees = library.openTrees()) {
      found = VersionSystems.resolve(trees.version(path.image()), path);
    } catch (NotFoundException e) {
      return; // it may be a pattern or a dangling link, which the extraction handles
    }
    if (found.problem() != null && found.entry().type() == FileType.DIRECTORY) {
      long[] listed = {0};
      library.ls(path, false, _ -> listed[0]++);
      if (listed[0] == 1) { // the directory itself
        throw new NotFoundException("this directory was not examined: " + found.problem());
      }
    }
  }

  /** The text comes from the guest, so all but printable ASCII is percent-encoded. */
  private static String encode(String text) {
    StringBuilder value = new StringBuilder();
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      if (value.length() >= MAX_LENGTH) {
        return value + "...";
      }
      boolean isPlain = each >= ' ' && each <= '~' && each != '%';
      value.append(isPlain ? Character.toString(each) : "%%%02X".formatted(each));
    }
    return value.toString();
  }
}
