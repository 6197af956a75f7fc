package io.intarsia.server.page;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.overview.ImageStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The values of {@code ?mark=} in the image list, except {@link #CLOUD}. */
public enum MarkFilter {
  FIXABLE("fixable findings"),
  CRITICAL("critical"),
  HIGH("high"),
  OUTDATED("outdated"),
  REJECTED("rejected"),
  NOT_PATCHED("not patched"),
  HELD_BACK("held back"),
  NOT_SCANNED("not scanned"),
  BOOT_FAILED("boot test failed"),
  BOOTS("boots");

  /** Has no count, because that would read a file for each image. */
  public static final String CLOUD = "cloud";

  private static final VersionStatus.Fixable NOTHING = new VersionStatus.Fixable(0, 0, 0, 0, 0);

  public final String label;

  MarkFilter(String label) {
    this.label = label;
  }

  public record Count(MarkFilter filter, long images) {}

  /** The filters that select at least one image. */
  public static List<Count> counts(Collection<ImageStatus> images) {
    List<Count> counts = new ArrayList<>();
    for (MarkFilter filter : values()) {
      long count = images.stream().filter(filter::selects).count();
      if (count > 0) {
        counts.add(new Count(filter, count));
      }
    }
    return List.copyOf(counts);
  }

  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean selects(ImageStatus image) {
    VersionStatus status = image.status();
    VersionStatus.Scan scan = status.scan();
    VersionStatus.Boot boot = status.boot();
    return !image.isBackup()
        && switch (this) {
          case FIXABLE -> fixable(image).total() > 0;
          case CRITICAL -> fixable(image).critical() > 0;
          case HIGH -> fixable(image).high() > 0;
          case OUTDATED -> image.outdated() != null;
          case REJECTED -> has(image, ReleaseState.REJECTED);
          case NOT_PATCHED -> !status.problem().isEmpty();
          case HELD_BACK -> has(image, ReleaseState.CANDIDATE);
          case NOT_SCANNED -> scan == null || !scan.isComplete();
          case BOOT_FAILED -> boot != null && boot.result() == VersionStatus.Boot.Result.FAILED;
          case BOOTS -> boot != null && boot.result() == VersionStatus.Boot.Result.PASSED;
        };
  }

  private static boolean has(ImageStatus image, ReleaseState state) {
    return image.status().state() == state || image.newerStatus().state() == state;
  }

  static VersionStatus.Fixable fixable(ImageStatus image) {
    VersionStatus.Scan scan = image.status().scan();
    return scan == null ? NOTHING : scan.fixable();
  }
}
