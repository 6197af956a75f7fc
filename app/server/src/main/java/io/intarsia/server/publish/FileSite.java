package io.intarsia.server.publish;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.server.api.ByteAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves {@code /files/NAME/V/FILE}. */
final class FileSite implements Site {
  private record File(Kind kind, int disk) {}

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
    String stem = image.name() + "-" + number;
    Map<String, File> files = new TreeMap<>();
    for (int disk = 0; disk < version.disks().size(); disk++) {
      files.put(stem + (disk == 0 ? "" : "-d" + disk) + ".qcow2", new File(Kind.QCOW2, disk));
      files.put(stem + (disk == 0 ? "" : "-d" + disk) + ".raw", new File(Kind.RAW, disk));
    }
    var kept = version.file();
    if (kept != null) {
      files.put(
          stem + ".original." + kept.format().replaceAll("\\W", ""), new File(Kind.ORIGINAL, 0));
    }
    String name = isDefault ? path.get(2).replace(image.name() + "-default", stem) : path.get(2);
    String id = version.summary().id();
    StableFiles stable = StableFiles.of(download.library());
    File file = files.get(name);
    if (file == null && !name.equals("SHA256SUMS")) {
      throw Download.missing();
    } else if (isDefault) {
      download.response().setStatus(302); // relative, which is right behind any proxy
      download.response().getHeaders().put("Location", "../" + number + "/" + name);
    } else if (file == null) {
      StringBuilder sums = new StringBuilder();
      for (var each : files.entrySet()) {
        var digest = stable.digest(id, each.getValue().kind, each.getValue().disk, Progress.none());
        sums.append(digest.sha256() + "  " + each.getKey() + "\n");
      }
      download.send(sums.toString(), "text/plain");
    } else {
      try (ByteSource bytes = stable.open(id, file.kind, file.disk)) {
        download.send(
            bytes, id + StableFiles.LAYOUT + file.kind + file.disk, ByteAnswer.BINARY, name);
      }
    }
  }
}
