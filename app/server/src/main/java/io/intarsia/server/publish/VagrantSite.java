package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.command.report.BoxVersions;
import io.intarsia.command.terminal.JsonKey;
import io.intarsia.formats.image.ova.VagrantBox;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Digest;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.server.api.Validators;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the catalog of image {@code NAME} at {@code /vagrant/NAME}, that of {@code ORG-NAME} also
 * at {@code /vagrant/ORG/NAME}, and the boxes below a catalog as {@code V.box}.
 */
final class VagrantSite implements Site {
  /** A secret must stay in one piece, or the log would not hide it. */
  private static final Pattern PATH =
      Pattern.compile("(?!link/\\p{XDigit}{40})([\\w.-]+(?:/[\\w.-]+)??)(?:/(\\d+\\.box)|/)?");

  /** The checksum is optional, so a listing never waits for one. */
  private record Entry(
      String id,
      int number,
      boolean isReleased,
      String version,
      VagrantBox box,
      String url,
      @Nullable Digest checksum) {}

  @Override
  public void answer(Download download) throws IOException {
    Matcher path = PATH.matcher(String.join("/", download.path()));
    if (!path.matches()) {
      throw Download.missing();
    }
    String name = path.group(1);
    String file = path.group(2);
    ReadableImage image = download.find(name.replace('/', '-'));
    List<Entry> entries = image == null ? List.of() : entries(download, image, name);
    if (image == null || entries.isEmpty()) {
      throw Download.missing();
    } else if (file == null) {
      // Vagrant insists that the catalog has the name that the Vagrantfile uses.
      String wanted = Objects.requireNonNullElse(download.query("name"), name);
      download.sendJson(
          new Catalog(wanted, offered(entries).stream().map(VagrantSite::release).toList()));
    } else {
      sendBox(download, image, entries, file);
    }
  }

  /** The versions that are boxes and that this client may read. */
  private static List<Entry> entries(Download download, ReadableImage image, String name)
      throws IOException {
    var labels = BoxVersions.of(download.library(), image.name());
    List<Entry> entries = new ArrayList<>();
    for (VersionSummary version : download.library().versions(image.name())) {
      String id = version.id();
      String label = labels.get(version.version());
      if (label == null || !image.versions().contains(version.version())) {
        continue;
      }
      StableFiles files = download.files(image, version.version());
      VagrantBox box = files.box(id);
      if (box != null) {
        String url = download.url("/vagrant/" + name + "/" + version.version() + ".box");
        entries.add(
            new Entry(
                id,
                version.version(),
                version.status().state() == ReleaseState.RELEASED,
                label,
                box,
                url,
                files.known(id, Kind.BOX, 0)));
      }
    }
    return entries;
  }

  /**
   * Vagrant installs the highest version, which must not be a withdrawn one or a candidate. Without
   * any release, as in a secret link for a reviewer, the others are meant.
   */
  private static List<Entry> offered(List<Entry> all) {
    List<Entry> releases = all.stream().filter(Entry::isReleased).toList();
    return releases.isEmpty() ? all : releases;
  }

  private static void sendBox(Download download, ReadableImage image, List<Entry> all, String file)
      throws IOException {
    var matching = all.stream().filter(entry -> entry.url.endsWith("/" + file));
    Entry box = matching.findAny().orElseThrow(Download::missing);
    StableFiles files = download.files(image, box.number);
    var validators =
        new Validators(box.id + "-box" + files.variant(), download.modified(image, box.number));
    try (ByteSource bytes = files.open(box.id, Kind.BOX, 0)) {
      download.send(bytes, validators, "application/x-tar", file);
    }
  }

  private record Catalog(String name, List<Release> versions) {}

  private record Release(String version, List<Provider> providers) {}

  /** Without both keys of an architecture, Vagrant accepts the box on any host. */
  private record Provider(
      String name,
      String url,
      @JsonKey("checksum_type") Optional<String> checksumType,
      Optional<String> checksum,
      Optional<String> architecture,
      @JsonKey("default_architecture") Optional<Boolean> isDefault) {}

  private static Release release(Entry entry) {
    Optional<String> checksum = Optional.ofNullable(entry.checksum).map(each -> each.sha256());
    Optional<String> architecture = Optional.ofNullable(entry.box.architecture());
    return new Release(
        entry.version,
        List.of(
            new Provider(
                entry.box.provider(),
                entry.url,
                checksum.map(_ -> "sha256"),
                checksum,
                architecture,
                architecture.map(_ -> true))));
  }
}
