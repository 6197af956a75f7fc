package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.OriginalFile;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.server.api.ByteAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves {@code /files/NAME/V/FILE}. */
final class FileSite implements Site {
  private record File(Kind kind, int disk) {}

  /** By version ID. Finding one can start a decompressor, which is too costly for each range. */
  private final RecentlyUsed<String, String> suffixes = new RecentlyUsed<>(1 << 16, String::length);

  @Override
  public void answer(Download download) throws IOException {
    List<String> path = download.path();
    var image = path.size() == 3 ? download.find(path.get(0)) : null;
    if (image == null) {
      throw Download.missing();
    }
    boolean isDefault = path.get(1).equals("default");
    String wanted = isDefault ? String.valueOf(image.defaultVersion()) : path.get(1);
    var numbers = image.versions().stream().filter(each -> each.toString().equals(wanted));
    int number = numbers.findAny().orElseThrow(Download::missing);
    var version = download.library().show(new ImageReference(image.name(), number));
    String stem = image.name() + "-" + path.get(1);
    Map<String, File> files = files(stem, version);
    String name = path.get(2);
    String id = version.summary().id();
    StableFiles stable = StableFiles.of(download.library());
    var kept = version.file();
    if (kept != null && !files.containsKey(name)) {
      String suffix = suffixes.get(id, () -> OriginalFile.suffix(stable, id, kept.format()));
      files.put(stem + suffix, new File(Kind.ORIGINAL, 0));
    }
    File file = files.get(name);
    if (file == null && !name.equals("SHA256SUMS")) {
      throw Download.missing();
    } else if (file == null) {
      download.send(checksums(stable, id, files), "text/plain");
    } else if (isDefault) {
      String numbered = image.name() + "-" + number + name.substring(stem.length());
      download.response().setStatus(302); // relative, which is right behind any proxy
      download.response().getHeaders().put("Location", "../" + number + "/" + numbered);
    } else {
      try (ByteSource bytes = stable.open(id, file.kind, file.disk)) {
        download.send(
            bytes, id + StableFiles.LAYOUT + file.kind + file.disk, ByteAnswer.BINARY, name);
      }
    }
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
