package io.intarsia.server.api;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.server.job.Job;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes jobs and their logs as JSON. */
final class JobDocument {
  private static final JsonFactory JSON = new JsonFactory();

  private JobDocument() {}

  /**
   * A job.
   *
   * @param result its JSON document, or null
   */
  static String of(Job job, @Nullable String result) {
    return JsonOutput.line(JobJson.of(job, result));
  }

  /** Several jobs, without their results. */
  static String of(List<Job> jobs) {
    return JsonOutput.line(jobs.stream().map(job -> JobJson.of(job, null)).toList());
  }

  static String text(Consumer<JsonGenerator> document) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      document.accept(json);
    }
    return text.toString();
  }

  static void send(ApiRequest request, int status, String document) throws IOException {
    request.answer().type("application/json");
    request.answer().status(status);
    request.answer().write(document.getBytes(StandardCharsets.UTF_8));
    request.answer().flush();
  }

  /// @param kind the command, such as `gc`
  /// @param object the image it applies to; null for the whole store
  /// @param state `created` (queued), `started` or `finished`
  /// @param step the current step; human-readable
  /// @param doneBytes progress of that step
  /// @param totalBytes its size, if known
  /// @param result the command's document; omitted in job lists
  record JobJson(
      String id,
      String kind,
      @Nullable String object,
      String owner,
      Job.State state,
      Instant created,
      @Nullable Instant started,
      @Nullable Instant finished,
      @Nullable String step,
      long doneBytes,
      @Nullable Long totalBytes,
      @Nullable String error,
      Optional<JsonOutput.Verbatim> result) {
    static JobJson of(Job job, @Nullable String result) {
      return new JobJson(
          job.id(),
          job.kind(),
          job.object().isEmpty() ? null : job.object(),
          job.owner(),
          job.state(),
          job.created(),
          job.started(),
          job.finished(),
          job.step(),
          job.doneBytes(),
          job.totalBytes() < 0 ? null : job.totalBytes(),
          job.error() == null ? null : job.error().message(),
          Optional.ofNullable(result).map(text -> new JsonOutput.Verbatim(text.strip())));
    }
  }
}
