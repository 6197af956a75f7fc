package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.api.ByteResponse;
import io.intarsia.server.api.Validators;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the tags, manifests and blobs of the versions that one reader may download. */
record Repository(Download download, ReadableImage image, Architectures architectures) {
  private static final String DIGEST_HEADER = "Docker-Content-Digest";

  void sendManifest(String reference) throws IOException {
    Predicate<ContainerDisk> hasDigest = each -> each.manifestDigest().equals(reference);
    ContainerDisk disk = reference.contains(":") ? byDigest(hasDigest) : byTag(reference);
    download.response().getHeaders().put(DIGEST_HEADER, disk.manifestDigest());
    download.send(disk.manifest(), ContainerDisk.MANIFEST_TYPE, modified(disk));
  }

  void sendBlob(String digest) throws IOException {
    var disk = byDigest(each -> List.of(each.layerDigest(), each.configDigest()).contains(digest));
    download.response().getHeaders().put(DIGEST_HEADER, digest);
    if (digest.equals(disk.configDigest())) {
      download.send(disk.config(), ByteResponse.BINARY, modified(disk));
      return;
    }
    try (ByteSource layer =
        files(disk.version()).open(disk.version().id(), Kind.CONTAINER_DISK, 0)) {
      download.send(layer, new Validators(digest, modified(disk)), ByteResponse.BINARY, null);
    }
  }

  private ContainerDisk byTag(String tag) throws IOException {
    String number = tag.equals("latest") ? String.valueOf(image.defaultVersion()) : tag;
    var tagged = readable().filter(each -> number.equals(String.valueOf(each.version())));
    VersionSummary version = tagged.findAny().orElseThrow(Download::missing);
    return new ContainerDisk(
        version,
        files(version).digest(version.id(), Kind.CONTAINER_DISK, 0, Progress.none()),
        architectures.of(download.library(), version));
  }

  /**
   * Uses only stored checksums, so that an unknown digest starts no hashing. Any architecture
   * matches, because a digest may have been served before the real one was known.
   */
  private ContainerDisk byDigest(Predicate<ContainerDisk> isWanted) throws IOException {
    for (VersionSummary version : readable().toList().reversed()) {
      StableFiles.Digest layer = files(version).known(version.id(), Kind.CONTAINER_DISK, 0);
      if (layer != null) {
        for (String architecture : Architectures.ALL) {
          ContainerDisk disk = new ContainerDisk(version, layer, architecture);
          if (isWanted.test(disk)) {
            return disk;
          }
        }
      }
    }
    throw Download.missing();
  }

  private StableFiles files(VersionSummary version) throws IOException {
    return download.files(image, version.version());
  }

  private @Nullable Instant modified(ContainerDisk disk) throws IOException {
    return download.modified(image, disk.version().version());
  }

  private Stream<VersionSummary> readable() throws IOException {
    return download.library().versions(image.name()).stream()
        .filter(each -> image.versions().contains(each.version()));
  }

  void sendTags(String name) throws IOException {
    Stream<String> latest = Stream.ofNullable(image.defaultVersion()).map(_ -> "latest");
    Stream<String> all = Stream.concat(image.versions().stream().map(String::valueOf), latest);
    List<String> page = page(download, "/v2/" + name + "/tags/list", all);
    download.sendJson(new Tags(name, page));
  }

  /** Selects the names that the query asks for, and links to the next page. */
  static List<String> page(Download download, String path, Stream<String> names)
      throws IOException {
    String count = download.query("n");
    if (count != null && !count.matches("\\d{1,18}")) {
      throw new MalformedMessageException("invalid query: expected parameters such as n=10&last=3");
    }
    String last = Objects.requireNonNullElse(download.query("last"), "");
    List<String> rest = names.filter(name -> name.compareTo(last) > 0).sorted().toList();
    List<String> page =
        rest.stream().limit(count == null ? rest.size() : Long.parseLong(count)).toList();
    if (!page.isEmpty() && page.size() < rest.size()) {
      String next = path + "?n=" + count + "&last=" + page.getLast();
      download.response().getHeaders().put("Link", "<" + next + ">; rel=\"next\"");
    }
    return page;
  }

  private record Tags(String name, List<String> tags) {}
}
