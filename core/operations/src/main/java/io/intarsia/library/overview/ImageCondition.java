package io.intarsia.library.overview;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** What images are counted and filtered by. VM backups are in none of these conditions. */
public enum ImageCondition {
  FIXABLE("fixable findings"),
  CRITICAL("critical"),
  HIGH("high"),
  OUTDATED("outdated"),
  REJECTED("rejected"),
  NOT_PATCHED("not patched"),
  HELD_BACK("held back"),
  PINNED("pinned"),
  NOT_SCANNED("not scanned"),
  BOOT_FAILED("boot test failed"),
  BOOTS("boots");

  public final String label;

  ImageCondition(String label) {
    this.label = label;
  }

  public record Count(ImageCondition condition, long images) {}

  /** The conditions that select at least one image. */
  public static List<Count> counts(Collection<ImageStatus> images) {
    List<Count> counts = new ArrayList<>();
    for (ImageCondition condition : values()) {
      long count = images.stream().filter(condition::selects).count();
      if (count > 0) {
        counts.add(new Count(condition, count));
      }
    }
    return List.copyOf(counts);
  }

  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean selects(ImageStatus image) {
    VersionStatus status = image.status();
    VersionStatus.Scan scan = status.scan();
    VersionStatus.Boot boot = status.boot();
    return !image.isBackup()
        && switch (this) {
          case FIXABLE -> image.fixable().total() > 0;
          case CRITICAL -> image.fixable().critical() > 0;
          case HIGH -> image.fixable().high() > 0;
          case OUTDATED -> image.outdated() != null;
          case REJECTED -> has(image, ReleaseState.REJECTED);
          case NOT_PATCHED -> !status.problem().isEmpty();
          case HELD_BACK -> has(image, ReleaseState.CANDIDATE);
          case PINNED -> image.image().pinned();
          case NOT_SCANNED -> scan == null || !scan.isComplete();
          case BOOT_FAILED -> boot != null && boot.result() == VersionStatus.Boot.Result.FAILED;
          case BOOTS -> boot != null && boot.result() == VersionStatus.Boot.Result.PASSED;
        };
  }

  private static boolean has(ImageStatus image, ReleaseState state) {
    return image.status().state() == state || image.newerStatus().state() == state;
  }
}
