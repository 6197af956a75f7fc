package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.api.ByteAnswer;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the tags, manifests and blobs of the versions that one reader may download. */
record Repository(Download download, ReadableImage image) {
  /** Only a tag can start hashing: nobody knows a digest that has not been computed. */
  void send(String reference, boolean isManifest) throws IOException {
    StableFiles files = StableFiles.of(download.library());
    boolean isTag = isManifest && !reference.contains(":");
    String tag = reference.equals("latest") ? "" + image.defaultVersion() : reference;
    for (var version : download.library().versions(image.name()).reversed()) {
      int number = version.version();
      if (!image.versions().contains(number) || (isTag && !tag.equals("" + number))) {
        continue;
      }
      StableFiles.Digest layer =
          isTag
              ? files.digest(version.id(), Kind.CONTAINER_DISK, 0, Progress.none())
              : files.known(version.id(), Kind.CONTAINER_DISK, 0);
      if (layer == null) {
        continue;
      }
      ContainerDisk container = new ContainerDisk(layer);
      String document = isManifest ? container.manifest() : container.config();
      String digest = ContainerDisk.digest(document);
      if (isTag || reference.equals(digest)) {
        download.response().getHeaders().put("Docker-Content-Digest", digest);
        download.send(document, isManifest ? ContainerDisk.MANIFEST_TYPE : ByteAnswer.BINARY);
        return;
      } else if (!isManifest && reference.equals(container.layerDigest())) {
        download.response().getHeaders().put("Docker-Content-Digest", reference);
        try (ByteSource bytes = files.open(version.id(), Kind.CONTAINER_DISK, 0)) {
          download.send(bytes, reference, ByteAnswer.BINARY, null);
        }
        return;
      }
    }
    throw Download.missing();
  }

  /** The name has been found, so it needs no escaping. */
  void listTags(String name) throws IOException {
    String query = "&n=999999999&last=&" + download.request().getHttpURI().getQuery();
    String count = query.replaceFirst(".*&n=([^&]*).*", "$1"); // the last value counts
    String last = query.replaceFirst(".*&last=([^&]*).*", "$1");
    if (!count.matches("\\d{1,18}")) {
      throw new MalformedMessageException("'n' must be a number");
    }
    Stream<String> latest = Stream.ofNullable(image.defaultVersion()).map(_ -> "latest");
    Stream<String> all = Stream.concat(image.versions().stream().map(String::valueOf), latest);
    List<String> rest = all.filter(tag -> tag.compareTo(last) > 0).sorted().toList();
    List<String> page = rest.stream().limit(Long.parseLong(count)).toList();
    if (!page.isEmpty() && page.size() < rest.size()) {
      String next = "/v2/" + name + "/tags/list?n=" + count + "&last=" + page.getLast();
      download.response().getHeaders().put("Link", "<" + next + ">; rel=\"next\"");
    }
    String tags = page.stream().map(tag -> '"' + tag + '"').collect(Collectors.joining(","));
    download.send("{\"name\":\"" + name + "\",\"tags\":[" + tags + "]}", "application/json");
  }
}
