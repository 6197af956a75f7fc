package io.intarsia.cli.command;

import io.intarsia.command.Intarsia;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.client.OutwardConnections;
import io.intarsia.remote.client.Scratch;
import io.intarsia.remote.download.Origin;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.VerifiedDownload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Downloads an image to the user's cache directory, and checks it in like any local file. */
record UrlCheckIn(Intarsia program, Library library) {
  private static final String FORMAT = "format=";

  /** Returns null if the image is the same as {@code known}. The request names no file. */
  @Nullable CheckInResult run(Source source, CheckInRequest request, @Nullable Origin known)
      throws IOException {
    if (request.derivedFrom() != null) {
      library.show(request.derivedFrom()); // fail before the download
    }
    Path downloads =
        TrustedSources.directory(program, "XDG_CACHE_HOME", ".cache").resolve("download");
    OutwardConnections network = new OutwardConnections(program.streams().environment());
    try (Scratch scratch = Scratch.of(downloads, source.withoutSecrets().url())) {
      VerifiedDownload download =
          new VerifiedDownload(network, source, scratch.directory(), program.progress());
      boolean isFinished = false;
      try {
        Origin origin = download.run(known, options(request), program::note);
        isFinished = true;
        return origin == null ? null : store(download.file(), request, origin, source);
      } finally {
        if (isFinished || !Files.exists(download.file())) {
          scratch.clear();
        }
      }
    }
  }

  private CheckInResult store(Path file, CheckInRequest request, Origin origin, Source source)
      throws IOException {
    CheckInResult result;
    try {
      result =
          library.checkIn(
              request(
                  file,
                  request.name(),
                  origin,
                  request.derivedFrom(),
                  request.message(),
                  request.keepDefault()),
              program.progress());
    } catch (IOException e) {
      String message = String.valueOf(e.getMessage());
      throw message.contains(file.toString())
          ? new LibraryException(message.replace(file.toString(), origin.source().url()), e)
          : e;
    }
    try {
      VersionDetails stored = library.show(new ImageReference(result.image(), result.version()));
      if (Origin.of(stored.notes()) == null) {
        throw new LibraryException("the server is too old to record the image's source URL");
      }
      new TrustedSources(program).add(stored.summary(), origin, source);
      return result;
    } catch (IOException e) {
      return result.withNote(
          "the image was stored, but 'intarsia refresh' will not update it: " + e.getMessage());
    }
  }

  /** The options that determine what is stored, which {@code refresh} repeats. */
  private static String options(CheckInRequest request) {
    List<String> words = new ArrayList<>();
    words.add(request.format() == null ? "" : FORMAT + request.format());
    words.add(request.freeSpace() == FreeSpace.DROP ? "free-space=drop" : "");
    request.drop().stream().sorted().forEach(junk -> words.add(word(junk)));
    words.add(request.index() ? "" : "no-index");
    words.add(request.skipManifest() ? "skip-manifest" : "");
    words.add(request.keepFile() ? "keep-file" : "");
    words.removeIf(String::isEmpty);
    return String.join(" ", words);
  }

  private static String word(Junk junk) {
    return "drop=" + junk.name();
  }

  /** A request with the options and notes of an origin. */
  static CheckInRequest request(
      @Nullable Path file,
      String name,
      Origin origin,
      @Nullable ImageReference derivedFrom,
      @Nullable String message,
      boolean keepDefault) {
    List<String> words = List.of(origin.options().split(" ", -1));
    return new CheckInRequest(
        file,
        name,
        words.getFirst().startsWith(FORMAT) ? words.getFirst().substring(FORMAT.length()) : null,
        derivedFrom,
        words.contains("free-space=drop") ? FreeSpace.DROP : FreeSpace.KEEP,
        Arrays.stream(Junk.values())
            .filter(junk -> words.contains(word(junk)))
            .collect(Collectors.toSet()),
        !words.contains("no-index"),
        List.of(),
        message,
        false,
        words.contains("skip-manifest"),
        null,
        keepDefault,
        false,
        words.contains("keep-file"),
        origin.notes());
  }
}
