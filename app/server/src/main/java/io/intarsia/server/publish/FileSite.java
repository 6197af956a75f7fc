package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.command.report.PublishReport;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.OriginalFile;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.publish.ReadableImage;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.server.api.ByteResponse;
import io.intarsia.server.api.Validators;
import io.intarsia.server.page.VersionDownloads;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Serves {@code /files/NAME/V/FILE}, and at {@code /files/NAME/V/} a page that lists the files. */
final class FileSite implements Site {
  private record File(Kind kind, int disk) {}

  /** By version ID. Finding one can start a decompressor, which is too costly for each range. */
  private final RecentlyUsed<String, String> suffixes = new RecentlyUsed<>(1 << 16, String::length);

  @Override
  public void answer(Download download) throws IOException {
    List<String> path = download.path();
    var image = path.isEmpty() || path.size() > 3 ? null : download.find(path.getFirst());
    if (image == null) {
      throw Download.missing();
    } else if (path.size() == 1 || (path.size() == 2 && path.getLast().isEmpty())) {
      int number = Objects.requireNonNullElse(image.defaultVersion(), image.versions().getLast());
      download.redirect((path.size() == 1 ? "./" + path.getFirst() + "/" : "") + number + "/");
      return;
    }
    boolean isDefault = path.get(1).equals("default");
    String wanted = isDefault ? String.valueOf(image.defaultVersion()) : path.get(1);
    var numbers = image.versions().stream().filter(each -> each.toString().equals(wanted));
    int number = numbers.findAny().orElseThrow(Download::missing);
    if (path.size() == 2) {
      download.redirect(number + "/");
      return;
    }
    var version = download.library().show(new ImageReference(image.name(), number));
    if (!path.get(2).isEmpty()) {
      sendFile(download, image, version, isDefault);
    } else if (isDefault) {
      download.redirect("../" + number + "/");
    } else {
      sendPage(download, image, version);
    }
  }

  private void sendFile(
      Download download, ReadableImage image, VersionDetails version, boolean isDefault)
      throws IOException {
    int number = version.summary().version();
    String id = version.summary().id();
    String stem = image.name() + "-" + download.path().get(1);
    String name = download.path().get(2);
    Map<String, File> files = files(stem, version);
    StableFiles stable = download.files(image, number);
    var kept = version.file();
    if (kept != null && !files.containsKey(name) && !stable.withholdsOriginal()) {
      String suffix = suffixes.get(id, () -> OriginalFile.suffix(stable, id, kept.format()));
      files.put(stem + suffix, new File(Kind.ORIGINAL, 0));
    }
    File file = files.get(name);
    if (file == null && !name.equals("SHA256SUMS")) {
      throw Download.missing();
    } else if (file == null) {
      download.send(checksums(stable, id, files), "text/plain", download.modified(image, number));
    } else if (isDefault) {
      String numbered = image.name() + "-" + number + name.substring(stem.length());
      download.redirect("../" + number + "/" + numbered);
    } else {
      String identity = id + StableFiles.LAYOUT + file.kind + file.disk + stable.variant();
      var validators = new Validators(identity, download.modified(image, number));
      try (ByteSource bytes = stable.open(id, file.kind, file.disk)) {
        download.send(bytes, validators, ByteResponse.BINARY, name);
      }
    }
  }

  /** The page starts no hashing, and reveals nothing that the files themselves do not. */
  private static void sendPage(Download download, ReadableImage image, VersionDetails version)
      throws IOException {
    var publication = new Publication(image.name(), false, image.versions(), null, null);
    var published =
        VersionDownloads.of(download.files(image, version.summary().version()), version)
            .published(publication, download.path().getFirst());
    download.response().getHeaders().put("X-Robots-Tag", "noindex");
    Visit.send(
        download.response(),
        200,
        "published.jte",
        Map.ofEntries(
            Map.entry("published", published),
            Map.entry("disks", version.disks()),
            Map.entry("recipes", PublishReport.recipes(download.url(""), published))));
  }

  private static Map<String, File> files(String stem, VersionDetails version) {
    Map<String, File> files = new TreeMap<>();
    for (int disk = 0; disk < version.disks().size(); disk++) {
      String name = disk == 0 ? stem : stem + "-d" + disk;
      files.put(name + ".qcow2", new File(Kind.QCOW2, disk));
      files.put(name + ".raw", new File(Kind.RAW, disk));
    }
    return files;
  }

  private static String checksums(StableFiles stable, String id, Map<String, File> files)
      throws IOException {
    StringBuilder lines = new StringBuilder();
    for (var each : files.entrySet()) {
      var digest = stable.digest(id, each.getValue().kind, each.getValue().disk, Progress.none());
      lines.append(digest.sha256() + "  " + each.getKey() + "\n");
    }
    return lines.toString();
  }
}
