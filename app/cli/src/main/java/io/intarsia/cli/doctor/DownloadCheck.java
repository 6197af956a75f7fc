package io.intarsia.cli.doctor;

import io.intarsia.cli.command.images.TrustedSources;
import io.intarsia.command.Intarsia;
import io.intarsia.remote.download.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the saved download sources that {@code refresh} and {@code patch} would refuse. */
record DownloadCheck(Intarsia program) {
  Finding run() throws IOException {
    Map<Path, Source> sources = new TrustedSources(program).all();
    if (sources.isEmpty()) {
      return Finding.skipped("this user has no download sources");
    }
    List<String> objections = new ArrayList<>();
    for (Map.Entry<Path, Source> each : sources.entrySet()) {
      String objection = each.getValue().objection(program.streams().environment());
      if (objection != null) {
        objections.add(objection + " (saved in " + each.getKey() + ")");
      }
    }
    return objections.isEmpty()
        ? Finding.ok("refresh accepts this user's download sources")
        : Finding.warning(
            "refresh and patch refuse to download: " + String.join("; ", objections),
            Source.REMEDY + "; delete the file of a source that you have replaced");
  }
}
