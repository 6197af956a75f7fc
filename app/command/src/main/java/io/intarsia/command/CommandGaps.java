package io.intarsia.command;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.ImageReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The gaps of the running command. They reach its warnings, its JSON document and its exit status
 * only through this class. Thread-safe.
 */
public final class CommandGaps {
  /** The last message names at most this many ways to accept gaps; the JSON document has all. */
  private static final int MAX_ACCEPTANCES = 20;

  private final CommandOutput output;
  private final Argument<List<String>> acceptedNames;
  private final Set<Gap> gaps = new LinkedHashSet<>();

  CommandGaps(CommandOutput output, Argument<List<String>> acceptedNames) {
    this.output = output;
    this.acceptedNames = acceptedNames;
  }

  public AcceptedGaps accepted() {
    return AcceptedGaps.of(acceptedNames.get());
  }

  public void add(Gap gap) {
    addAll(List.of(gap));
  }

  /** Adds the gaps of a result, and warns of those that are new. */
  public void addAll(List<Gap> found) {
    warn(addShown(found));
  }

  /** Adds gaps that the command's own report shows, and returns those that are new. */
  public synchronized List<Gap> addShown(List<Gap> found) {
    return accepted().mark(found).stream().filter(gaps::add).toList();
  }

  /** Prints one warning for each reason, with all versions that it concerns. */
  void warn(List<Gap> found) {
    Map<String, List<ImageReference>> versions = new LinkedHashMap<>();
    for (Gap gap : found) {
      if (gap.version() == null) {
        output.note(gap.warning());
      } else {
        versions
            .computeIfAbsent(gap.reason(), _ -> new ArrayList<>())
            .add(new ImageReference(gap.image(), gap.version()));
      }
    }
    versions.forEach((reason, all) -> {
      all.sort(Comparator.comparingInt(each -> Objects.requireNonNullElse(each.version(), 0)));
      output.note(output.shortening().line("", VersionNumbers.byImage(all), ": " + reason));
    });
  }

  public synchronized List<Gap> all() {
    return List.copyOf(gaps);
  }

  /**
   * Says what accepts the open gaps, if there are any.
   *
   * @param status the command's own, which outranks that of a gap
   * @return the exit status
   */
  public int finish(int status) {
    List<Gap> all = all();
    if (all.isEmpty() || !Gap.anyOpen(all)) {
      return status;
    }
    List<String> ways =
        all.stream().filter(gap -> !gap.accepted()).map(Gap::acceptance).distinct().toList();
    boolean areOptions = ways.stream().allMatch(way -> way.startsWith("--"));
    int shown = Math.min(ways.size(), MAX_ACCEPTANCES);
    output.note(
        "the result is incomplete; to accept that, use "
            + String.join(areOptions ? " " : " and ", ways.subList(0, shown))
            + (shown < ways.size() ? ", and " + (ways.size() - shown) + " more" : ""));
    return status == ExitStatus.DONE ? ExitStatus.INCOMPLETE : status;
  }
}
