package io.intarsia.command.report;

import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.maintenance.VerifyResult.Touch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

public final class DamageText {
  private static final byte[] NO_FILE = {};

  /** In each partition, all blocks outside files count as one location, and so does metadata. */
  private static final Comparator<Touch> BY_PLACE =
      Comparator.comparing(Touch::image)
          .thenComparing(Touch::partition, Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparing(
              touch -> Objects.requireNonNullElse(touch.path(), NO_FILE), Arrays::compareUnsigned)
          .thenComparing(touch -> touch.offset() != null);

  private DamageText() {}

  public static void json(JsonOutput json, Damage damage) {
    json.object()
        .put("file", damage.file())
        .put("what", damage.what())
        .put("kind", damage.kind().label())
        .put("pack", damage.pack())
        .put("fingerprint", damage.fingerprint())
        .put("versions", damage.versions())
        .array("touches");
    for (Touch touch : damage.touches()) {
      json.object()
          .put("image", touch.image())
          .put("version", touch.version())
          .put("partition", touch.partition())
          .putName("path", touch.path())
          .putOptional("offset", touch.offset())
          .endObject();
    }
    json.endArray().put("touchesLeftOut", damage.touchesLeftOut()).endObject();
  }

  /** Lists the damage per store file, then each unreadable guest file once. */
  public static void text(TextOutput text, List<Damage> damaged, long leftOut) throws IOException {
    Map<String, List<Damage>> byFile = new LinkedHashMap<>();
    for (Damage damage : damaged) {
      String line = damage.file() + ": " + damage.what();
      byFile.computeIfAbsent(line, _ -> new ArrayList<>()).add(damage);
    }
    for (Map.Entry<String, List<Damage>> file : byFile.entrySet()) {
      text.line("damaged: " + file.getKey());
      touched(text, file.getValue());
    }
    if (leftOut > 0) {
      text.line("and " + leftOut + " more; the versions and files that they affect are not listed");
    }
    places(text, damaged);
  }

  private static void touched(TextOutput text, List<Damage> damages) throws IOException {
    Set<String> versions = new LinkedHashSet<>();
    int lost = 0;
    for (Damage damage : damages) {
      versions.addAll(damage.versions());
      lost += damage.fingerprint() == null ? 0 : 1;
    }
    if (!versions.isEmpty()) {
      text.line(
          "  "
              + (lost == 0 ? "" : Counts.text(lost, "item", "items") + " lost; ")
              + "affects "
              + String.join(", ", versions));
    }
  }

  private static void places(TextOutput text, List<Damage> damages) throws IOException {
    List<Touch> places = new ArrayList<>();
    long more = 0;
    for (Damage damage : damages) {
      places.addAll(damage.touches());
      more += damage.touchesLeftOut();
    }
    places.sort(BY_PLACE.thenComparingInt(Touch::version));
    if (!places.isEmpty()) {
      text.line("not fully readable:");
    }
    int next;
    for (int at = 0; at < places.size(); at = next) {
      List<Integer> versions = new ArrayList<>();
      next = at;
      while (next < places.size() && BY_PLACE.compare(places.get(at), places.get(next)) == 0) {
        versions.add(places.get(next++).version());
      }
      place(text, places.get(at), VersionNumbers.text(versions));
    }
    if (more > 0) {
      text.line("  and " + Counts.text(more, "more location", "more locations"));
    }
  }

  private static void place(TextOutput text, Touch touch, String versions) throws IOException {
    text.print("  " + touch.image() + "@" + versions + ":");
    if (touch.partition() != null) {
      text.print(touch.partition() + ":");
    }
    byte[] path = touch.path();
    if (path != null) {
      text.name(path).line();
    } else {
      text.line(touch.offset() == null ? " metadata" : " blocks outside any file");
    }
  }
}
