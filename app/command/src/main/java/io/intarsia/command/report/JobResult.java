package io.intarsia.command.report;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A human-readable summary of a job's result.
 *
 * @param version the version that follows the summary, as {@code NAME@V}, or null
 * @param report the start of the command's output; may be empty
 */
public record JobResult(String summary, @Nullable String version, String report) {
  private static final int MAX_REPORT_BYTES = 8 << 10;

  public JobResult(String summary, @Nullable String version) {
    this(summary, version, "");
  }

  /** Implemented by the {@link Progress} of a job. */
  public interface Listener {
    void onResult(JobResult result);
  }

  /** Passes this result to the job, if the work runs as one. */
  public void reportTo(Progress progress) {
    if (progress instanceof Listener job) {
      job.onResult(this);
    }
  }

  public static JobResult of(
      String summary, @Nullable String version, IoConsumer<TextOutput> report) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextOutput text = new TextOutput(out, false)) {
      report.accept(text);
    }
    int length = Math.min(out.size(), MAX_REPORT_BYTES);
    String start = new String(out.toByteArray(), 0, length, StandardCharsets.UTF_8);
    return new JobResult(summary, version, length < out.size() ? start + " ..." : start);
  }

  public static JobResult of(CheckInResult checkIn) throws IOException {
    String version = checkIn.image() + "@" + checkIn.version();
    return of("created", version, text -> CheckInReport.text(text, checkIn));
  }

  public static JobResult of(GcResult result) throws IOException {
    return of(GcReport.summary(result), null, text -> GcReport.text(text, result));
  }

  public static JobResult of(VerifyResult result) throws IOException {
    long damaged = result.damaged().size() + result.damagedLeftOut();
    long examined = result.readBytes() + result.skippedBytes();
    String summary;
    if (damaged > 0) {
      summary = Counts.text(damaged, "item", "items") + " damaged";
    } else if (examined < result.dataBytes()) {
      summary =
          "no damage in the part examined: %s of %s"
              .formatted(Sizes.text(examined), Sizes.text(result.dataBytes()));
    } else {
      summary = "no damage in " + Sizes.text(examined);
    }
    return of(summary, null, text -> VerifyReport.text(text, result));
  }
}
