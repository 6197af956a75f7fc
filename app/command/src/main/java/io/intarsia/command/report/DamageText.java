package io.intarsia.command.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.text.NameList;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.RepeatedRows;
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
  private static final Comparator<Touch> BY_LOCATION =
      Comparator.comparing(Touch::image)
          .thenComparing(Touch::partition, Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparing(
              touch -> Objects.requireNonNullElse(touch.path(), NO_FILE), Arrays::compareUnsigned)
          .thenComparing(touch -> touch.offset() != null);

  private DamageText() {}

  /** Lists the damage per store file, then each unreadable guest file once. */
  public static void text(TextOutput text, List<Damage> damaged, long leftOut) throws IOException {
    Map<String, List<Damage>> byFile = new LinkedHashMap<>();
    for (Damage damage : damaged) {
      String line = damage.file() + ": " + damage.what();
      byFile.computeIfAbsent(line, _ -> new ArrayList<>()).add(damage);
    }
    for (Map.Entry<String, List<Damage>> file : byFile.entrySet()) {
      text.line("damaged: " + file.getKey());
      affectedVersions(text, file.getValue());
    }
    if (leftOut > 0) {
      text.line("and " + leftOut + " more; the versions and files that they affect are not listed");
    }
    locations(text, damaged);
  }

  private static void affectedVersions(TextOutput text, List<Damage> damages) throws IOException {
    Set<String> versions = new LinkedHashSet<>();
    int lost = 0;
    for (Damage damage : damages) {
      versions.addAll(damage.versions());
      lost += damage.fingerprint() == null ? 0 : 1;
    }
    if (!versions.isEmpty()) {
      String items = lost == 0 ? "" : Counts.text(lost, "item", "items") + " lost; ";
      text.line(text.shortening().line("  " + items + "affects ", NameList.of(versions, ", "), ""));
    }
  }

  private static void locations(TextOutput text, List<Damage> damages) throws IOException {
    List<Touch> locations = new ArrayList<>();
    long omitted = 0;
    for (Damage damage : damages) {
      locations.addAll(damage.touches());
      omitted += damage.touchesLeftOut();
    }
    locations.sort(BY_LOCATION.thenComparingInt(Touch::version));
    if (!locations.isEmpty()) {
      text.line("not fully readable:");
    }
    RepeatedRows repeats = new RepeatedRows(text);
    int next;
    for (int at = 0; at < locations.size(); at = next) {
      List<Integer> versions = new ArrayList<>();
      next = at;
      while (next < locations.size()
          && BY_LOCATION.compare(locations.get(at), locations.get(next)) == 0) {
        versions.add(locations.get(next++).version());
      }
      Touch touch = locations.get(at);
      byte[] label = Objects.requireNonNullElse(touch.path(), outsideFiles(touch).getBytes(UTF_8));
      if (repeats.admit(new String(label, ISO_8859_1), label)) {
        location(text, touch, text.shortening().part(VersionNumbers.of(versions)));
      }
    }
    repeats.printSummary("  ");
    if (omitted > 0) {
      text.line("  and " + Counts.text(omitted, "more location", "more locations"));
    }
  }

  private static void location(TextOutput text, Touch touch, String versions) throws IOException {
    text.print("  " + touch.image() + (touch.version() == 0 ? "" : "@" + versions) + ":");
    if (touch.partition() != null) {
      text.print(touch.partition() + ":");
    }
    byte[] path = touch.path();
    if (path != null) {
      text.name(path).line();
    } else {
      text.line(" " + outsideFiles(touch));
    }
  }

  private static String outsideFiles(Touch touch) {
    return touch.offset() == null ? "metadata" : "blocks outside any file";
  }
}
