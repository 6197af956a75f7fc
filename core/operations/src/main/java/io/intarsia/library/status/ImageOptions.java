package io.intarsia.library.status;

import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.library.record.VersionTrust;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code patch} that apply to an image: its own, and those that it inherits.
 *
 * @param runTrust the trust of whoever saved the command of {@code --run}
 * @param saved the time of the last change; null if none were ever saved
 */
public record ImageOptions(List<Entry> entries, VersionTrust runTrust, @Nullable Instant saved) {
  public static final ImageOptions NONE =
      new ImageOptions(List.of(), VersionTrust.ADMINISTRATOR, null);

  /**
   * @param from the image that it is inherited from; null if the user cannot read that, or if it is
   *     not inherited
   */
  public record Entry(PatchOption option, boolean isInherited, @Nullable String from) {}

  /**
   * A change of an image's own options.
   *
   * @param unset those to remove, so that they are inherited again
   * @param parent the image to inherit from; null to keep it
   */
  public record Change(List<PatchOption> set, List<Kind> unset, @Nullable String parent) {}

  public ImageOptions {
    entries = entries.stream().sorted(Comparator.comparing(each -> each.option.kind())).toList();
  }

  /** Empty for the default. */
  public List<String> values(Kind kind) {
    return entries.stream()
        .filter(each -> each.option.kind() == kind)
        .flatMap(each -> each.option.values().stream())
        .toList();
  }

  /** Null for the default. */
  public @Nullable String value(Kind kind) {
    return values(kind).stream().findFirst().orElse(null);
  }

  public boolean has(Kind kind) {
    return value(kind) != null;
  }

  /** With the options of the command line, for which the user vouches. */
  public ImageOptions overriddenBy(List<PatchOption> given) {
    return overriddenBy(
        given.stream().map(each -> new Entry(each, false, null)).toList(),
        VersionTrust.ADMINISTRATOR,
        saved);
  }

  ImageOptions overriddenBy(List<Entry> nearer, VersionTrust trust, @Nullable Instant time) {
    List<Entry> merged = new ArrayList<>(entries);
    VersionTrust ofRun = runTrust;
    for (Entry entry : nearer) {
      merged.removeIf(each -> entry.option.overrides(each.option));
      merged.add(entry);
      if (entry.option.kind() == Kind.RUN) {
        ofRun = entry.option.isDefault() ? VersionTrust.ADMINISTRATOR : trust;
      }
    }
    return new ImageOptions(merged, ofRun, time);
  }
}
