package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.api.ByteAnswer;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Request;

/** Serves the tags, manifests and blobs of the versions that one reader may download. */
record Repository(Download download, ReadableImage image, StableFiles files) {
  private static final String DIGEST_HEADER = "Docker-Content-Digest";

  void sendManifest(String reference) throws IOException {
    Predicate<ContainerDisk> hasDigest = each -> each.manifestDigest().equals(reference);
    ContainerDisk disk = reference.contains(":") ? byDigest(hasDigest) : byTag(reference);
    download.response().getHeaders().put(DIGEST_HEADER, disk.manifestDigest());
    download.send(disk.manifest(), ContainerDisk.MANIFEST_TYPE);
  }

  void sendBlob(String digest) throws IOException {
    var disk = byDigest(each -> List.of(each.layerDigest(), each.configDigest()).contains(digest));
    download.response().getHeaders().put(DIGEST_HEADER, digest);
    if (digest.equals(disk.configDigest())) {
      download.send(disk.config(), ByteAnswer.BINARY);
      return;
    }
    try (ByteSource layer = files.open(disk.versionId(), Kind.CONTAINER_DISK, 0)) {
      download.send(layer, digest, ByteAnswer.BINARY, null);
    }
  }

  private ContainerDisk byTag(String tag) throws IOException {
    String number = tag.equals("latest") ? String.valueOf(image.defaultVersion()) : tag;
    var tagged = readable().filter(each -> number.equals(String.valueOf(each.version())));
    String id = tagged.findAny().orElseThrow(Download::missing).id();
    return new ContainerDisk(id, files.digest(id, Kind.CONTAINER_DISK, 0, Progress.none()));
  }

  /** Uses only stored checksums, so that an unknown digest starts no hashing. */
  private ContainerDisk byDigest(Predicate<ContainerDisk> isWanted) throws IOException {
    for (VersionSummary version : readable().toList().reversed()) {
      StableFiles.Digest layer = files.known(version.id(), Kind.CONTAINER_DISK, 0);
      if (layer != null && isWanted.test(new ContainerDisk(version.id(), layer))) {
        return new ContainerDisk(version.id(), layer);
      }
    }
    throw Download.missing();
  }

  private Stream<VersionSummary> readable() throws IOException {
    return download.library().versions(image.name()).stream()
        .filter(each -> image.versions().contains(each.version()));
  }

  void sendTags(String name) throws IOException {
    try {
      var query = Request.extractQueryParameters(download.request());
      String count = query.getValue("n");
      String last = query.getValuesOrEmpty("last").stream().findFirst().orElse("");
      sendTags(name, last, count == null ? Long.MAX_VALUE : Long.parseLong(count));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("invalid query: expected parameters such as n=10&last=3");
    }
  }

  private void sendTags(String name, String last, long count) throws IOException {
    Stream<String> latest = Stream.ofNullable(image.defaultVersion()).map(_ -> "latest");
    Stream<String> all = Stream.concat(image.versions().stream().map(String::valueOf), latest);
    List<String> rest = all.filter(tag -> tag.compareTo(last) > 0).sorted().toList();
    List<String> page = rest.stream().limit(count).toList();
    if (!page.isEmpty() && page.size() < rest.size()) {
      String next = "/v2/" + name + "/tags/list?n=" + count + "&last=" + page.getLast();
      download.response().getHeaders().put("Link", "<" + next + ">; rel=\"next\"");
    }
    download.send(JsonBody.of(json -> json.put("name", name).put("tags", page)), JsonBody.TYPE);
  }
}
