package io.intarsia.cli.command.images;

import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.client.Scratch;
import io.intarsia.remote.download.DownloadedImage;
import io.intarsia.remote.download.Origin;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.VerifiedDownload;
import io.intarsia.remote.download.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Downloads an image to the user's cache directory, and checks it in like any local file.
 *
 * @param upstream the name of the upstream image that {@code refresh} is to follow, or null
 */
public record UrlCheckIn(Intarsia program, LibraryServices library, @Nullable String upstream) {
  private static final String FORMAT = "format=";

  /** How often to ask a redirector for a mirror that is not behind. */
  private static final int MAX_MIRRORS = 3;

  /** Stores the image. The request names no file. */
  CheckInResult run(Source source, CheckInRequest request) throws IOException {
    return Objects.requireNonNull(run(source, request, null, null));
  }

  /**
   * Downloads an image again. Returns null if it is unchanged.
   *
   * @param hold why the download is to be a candidate; null to release it
   * @param force whether to store it even if it is no plausible successor
   */
  public static @Nullable CheckInResult refresh(
      Intarsia program,
      LibraryServices library,
      LastDownload last,
      Source trusted,
      HoldReason.@Nullable Cause hold,
      boolean force)
      throws IOException {
    String image = last.version().image();
    String upstream = last.origin().upstream();
    Source source = upstream == null ? trusted : Upstreams.read(program).follow(upstream, image);
    if (upstream != null && last.origin().source().keyring() != null && source.keyring() == null) {
      throw new LibraryException(
          ("%s was verified by a signature, but the upstream image '%s' no longer has a keyring;"
                  + " restore it in upstreams.toml, or accept unsigned releases with 'intarsia checkin"
                  + " --upstream %s %s'")
              .formatted(last.reference(), upstream, upstream, image));
    }
    return new UrlCheckIn(program, library, upstream)
        .run(
            source,
            request(null, image, last.origin(), null, null, hold != null).toBuilder()
                .release(ReleaseRequest.of(hold, false).withRecipe(ReleaseRequest.DOWNLOAD))
                .build(),
            last.origin(),
            force ? null : last);
  }

  /**
   * Returns null if the image is the same as {@code known}.
   *
   * @param previous the release that the image must plausibly succeed, or null
   */
  @Nullable CheckInResult run(
      Source source,
      CheckInRequest request,
      @Nullable Origin known,
      @Nullable LastDownload previous)
      throws IOException {
    String objection = source.objection(program.streams().environment());
    if (objection != null) {
      throw new LibraryException("refusing the download: " + objection + "; " + Source.REMEDY);
    }
    if (request.derivedFrom() != null) {
      library.show(request.derivedFrom()); // fail before the download
    }
    Path downloads = program.userDirectory("XDG_CACHE_HOME", ".cache").resolve("download");
    WebClient client = new WebClient(program.streams().environment(), program::note);
    try (Scratch scratch = Scratch.of(downloads, source.withoutSecrets().url())) {
      VerifiedDownload download =
          new VerifiedDownload(client, source, scratch.directory(), program.progress());
      boolean isWorthKeeping = true;
      try {
        Origin origin = fetch(download, known, previous, options(request));
        // A verified file need not be downloaded again if its check-in fails.
        isWorthKeeping = origin != null && origin.isVerified();

        CheckInResult result =
            origin == null ? null : store(download.file(), scratch, request, origin, previous);
        isWorthKeeping = false;
        return result == null || origin == null ? null : trust(result, origin, source);
      } finally {
        if (!isWorthKeeping || !Files.exists(download.file())) {
          scratch.clear();
        }
      }
    }
  }

  private @Nullable Origin fetch(
      VerifiedDownload download,
      @Nullable Origin known,
      @Nullable LastDownload previous,
      String options)
      throws IOException {
    SeenRevisions seen = new SeenRevisions(program);
    for (int mirrors = 1; ; mirrors++) {
      Origin origin = download.run(known == null ? null : seen.latest(known), options);
      if (origin != null && known != null && origin.checksum().equals(known.checksum())) {
        seen.record(known.withRevision(origin.revision()));
        return null;
      }
      if (origin == null
          || previous == null
          || !previous.isNewerThan(origin, download.wasRedirected(), library)) {
        return origin == null ? null : origin.withUpstream(upstream);
      }
      download.discard();
      if (mirrors == MAX_MIRRORS || !download.wasRedirected()) {
        throw refusal(origin, olderRelease(origin, previous.origin()), previous);
      }
    }
  }

  private static String olderRelease(Origin origin, Origin last) {
    String dates =
        origin.modified() == 0 || last.modified() == 0
            ? ""
            : " (modified %s, the last download %s)"
                .formatted(
                    Instant.ofEpochSecond(origin.modified()),
                    Instant.ofEpochSecond(last.modified()));
    return "is an older release" + dates + ", perhaps from a stale mirror";
  }

  private static LibraryException refusal(
      Origin origin, String objection, @Nullable LastDownload previous) {
    String problem = "the file at " + origin.source().url() + " " + objection;
    return new LibraryException(
        previous == null
            ? problem + "; check the URL, or use --format raw to store the file unchanged"
            : "%s, so it does not replace %s; to store it anyway, run 'intarsia refresh %s --force'"
                .formatted(problem, previous.reference(), previous.reference().name()));
  }

  private CheckInResult store(
      Path file,
      Scratch scratch,
      CheckInRequest request,
      Origin origin,
      @Nullable LastDownload previous)
      throws IOException {
    try {
      Path unpacked = scratch.directory().resolve("unpacked");
      String objection =
          new DownloadedImage(file, unpacked, request.format(), program.progress())
              .objection(previous == null ? null : previous.details());
      if (objection != null) {
        throw refusal(origin, objection, previous);
      }
      return library.checkIn(
          request(
                  file,
                  request.name(),
                  origin,
                  request.derivedFrom(),
                  request.message(),
                  request.keepDefault())
              .toBuilder()
              .release(request.release())
              .build(),
          program.progress());
    } catch (IOException e) {
      String message = String.valueOf(e.getMessage());
      throw message.contains(file.toString())
          ? new LibraryException(message.replace(file.toString(), origin.source().url()), e)
          : e;
    }
  }

  /** Allows {@code refresh} to follow the source of a new version. */
  private CheckInResult trust(CheckInResult result, Origin origin, Source source) {
    try {
      VersionDetails stored = library.show(new ImageReference(result.image(), result.version()));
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
    return CheckInRequest.builder(name)
        .file(file)
        .format(
            words.getFirst().startsWith(FORMAT)
                ? words.getFirst().substring(FORMAT.length())
                : null)
        .derivedFrom(derivedFrom)
        .freeSpace(words.contains("free-space=drop") ? FreeSpace.DROP : FreeSpace.KEEP)
        .drop(
            Arrays.stream(Junk.values())
                .filter(junk -> words.contains(word(junk)))
                .collect(Collectors.toSet()))
        .index(!words.contains("no-index"))
        .message(message)
        .skipManifest(words.contains("skip-manifest"))
        .keepDefault(keepDefault)
        .keepFile(words.contains("keep-file"))
        .notes(origin.notes())
        .build();
  }
}
