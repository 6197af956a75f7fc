package io.intarsia.maintain.patch;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.packages.filter.FilterDocument;
import io.intarsia.packages.filter.FindingFilter;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run, or those that apply to one of its images.
 *
 * @param keepsDefault whether to stop before the release
 * @param retries whether to disregard the rejections, rollbacks and failures of earlier runs
 * @param refreshes whether to follow upstream images
 * @param image those that can be saved with an image
 */
public record PatchOptions(
    boolean isDryRun,
    boolean keepsDefault,
    boolean retries,
    boolean refreshes,
    ImageOptions image,
    AcceptedGaps accepted) {
  /** The options for an image that has these saved ones. Those of the run take precedence. */
  public PatchOptions over(ImageOptions saved) {
    var given = image.entries().stream().map(ImageOptions.Entry::option).toList();
    return new PatchOptions(
        isDryRun, keepsDefault, retries, refreshes, saved.overriddenBy(given), accepted);
  }

  public boolean boots() {
    return !image.has(Kind.NO_BOOT);
  }

  /** A shell command to run in the booted guest, or null. */
  public @Nullable String test() {
    return image.value(Kind.TEST);
  }

  /** A shell command to run in the image after the update, or null. */
  public @Nullable String run() {
    return image.value(Kind.RUN);
  }

  public boolean isSecurityOnly() {
    return image.has(Kind.SECURITY);
  }

  /** Null to detect it. */
  public @Nullable Firmware firmware() {
    String name = image.value(Kind.FIRMWARE);
    return name == null ? null : Firmware.valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** The severity from which a fixable finding rejects a version, or null. */
  @Nullable Severity rejectedSeverity() {
    String name = image.value(Kind.REJECT_FINDINGS);
    return name == null ? null : Severity.valueOf(name);
  }

  /** The filter for the scans of the image with this name. */
  public FindingFilter filter(String name) throws IOException {
    return FindingFilter.except(documents(Kind.IGNOREFILE, name), documents(Kind.VEX, name));
  }

  private List<FilterDocument> documents(Kind kind, String name) {
    List<String> texts = image.values(kind);
    return IntStream.range(0, texts.size())
        .mapToObj(index ->
            new FilterDocument(
                "--%s%s of '%s'"
                    .formatted(kind.word(), texts.size() == 1 ? "" : " " + (index + 1), name),
                texts.get(index)))
        .toList();
  }
}
