package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a catalog at {@code /vagrant/ORG/NAME}, and its boxes below it as {@code V.box}. */
final class VagrantSite implements Site {
  /** The only part of a message that is ever shown. */
  private static final Pattern BOX_VERSION =
      Pattern.compile("\\bbox_version=(\\d+([.-]\\p{Alnum}+){0,9})");

  @Override
  public void answer(Download download) throws IOException {
    List<String> path = download.path();
    if (!String.join("/", path).matches("[\\w.-]+/[\\w.-]+(/\\d+\\.box)?") || path.size() < 2) {
      throw Download.missing();
    }
    String name = path.get(0) + "/" + path.get(1);
    ReadableImage image = download.find(name.replace('/', '-'));
    image = image != null ? image : download.find(path.get(1));
    if (image == null) {
      throw Download.missing();
    }
    StableFiles files = StableFiles.of(download.library());
    StringJoiner entries = new StringJoiner(",");
    for (VersionSummary version : download.library().versions(image.name())) {
      String file = version.version() + ".box";
      boolean isWanted =
          image.versions().contains(version.version())
              && (path.size() == 2 || path.get(2).equals(file));
      var box = isWanted ? files.box(version.id()) : null;
      if (box != null && path.size() > 2) {
        try (ByteSource bytes = files.open(version.id(), Kind.BOX, 0)) {
          download.send(bytes, version.id() + "-box", "application/x-tar", file);
          return;
        }
      } else if (box != null) {
        Matcher given = BOX_VERSION.matcher(String.valueOf(version.message()));
        var digest = files.known(version.id(), Kind.BOX, 0); // optional, so a listing never hashes
        entries.add(
            "{\"version\":\"%s\",\"providers\":[{\"name\":\"%s\",\"url\":\"%s\"%s}]}"
                .formatted(
                    given.find() ? given.group(1) : version.version(),
                    box.provider(),
                    download.url("/vagrant/" + name + "/" + file).replaceAll("[\"\\\\\\s]", ""),
                    digest == null
                        ? ""
                        : ",\"checksum_type\":\"sha256\",\"checksum\":\"" + digest.sha256() + '"'));
      }
    }
    if (entries.length() == 0) {
      throw Download.missing();
    }
    download.send("{\"name\":\"" + name + "\",\"versions\":[" + entries + "]}", "application/json");
  }
}
