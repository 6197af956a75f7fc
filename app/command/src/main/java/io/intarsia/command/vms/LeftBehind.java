package io.intarsia.command.vms;

import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.live.LiveImage;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes what a takeover or a discard has left on another host. */
public final class LeftBehind {
  private LeftBehind() {}

  /** Compares the lists of live images from before and after the command. */
  public static void report(
      Intarsia program, String name, List<LiveImage> before, List<LiveImage> after) {
    LiveImage old =
        before.stream().filter(image -> image.name().equals(name)).findAny().orElse(null);
    if (old == null || old.host() == null) {
      return;
    }
    LiveImage left = find(old, before, after);
    String kept = left == null ? null : left.name();
    if (kept != null && old.mayHaveWrites()) {
      program.note(
          "%s as the live image '%s'; commit or discard it there".formatted(writes(old), kept));
    } else if (kept != null && old.gone()) {
      program.hint(
          "host %s last reported no uncommitted writes; check '%s' there before you discard it"
              .formatted(old.host(), kept));
    } else if (kept != null) {
      program.hint(
          "host %s reported no uncommitted writes; you can discard '%s' there"
              .formatted(old.host(), kept));
    } else if (old.gone() && old.mayHaveWrites()) {
      program.note(
          writes(old)
              + ", where 'intarsia live' lists them"
              + (old.base() == null
                  ? ""
                  : "; they can be committed as long as the store has " + old.base()));
    }
  }

  /** The live image under which the other host keeps the overlay; null if there is none. */
  public static @Nullable LiveImage find(
      LiveImage old, List<LiveImage> before, List<LiveImage> after) {
    Set<String> names = before.stream().map(LiveImage::name).collect(Collectors.toSet());
    return after.stream()
        .filter(image ->
            Objects.equals(image.host(), old.host()) && Objects.equals(image.base(), old.base()))
        .filter(image -> !names.contains(image.name()))
        .min(Comparator.comparing(image -> !image.name().startsWith(old.name() + "-")))
        .orElse(null);
  }

  private static String writes(LiveImage image) {
    return (image.knownBytes() == null ? "an unknown amount" : Sizes.text(image.writtenBytes()))
        + " of uncommitted writes"
        + (image.writtenAge() != null
            ? ", up to " + Durations.age(image.writtenAge()) + " old,"
            : "")
        + " remains on host "
        + image.host();
  }
}
