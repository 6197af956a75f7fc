package io.intarsia.server.api;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.job.Jobs;
import java.io.IOException;

/** Endpoints that list, show and cancel jobs. */
final class JobEndpoints {
  static final Endpoint LIST =
      of(
          Description.of(
              "Lists your jobs, newest first. Administrators see all jobs.", "answer.jobs"),
          (jobs, user, request) -> JobDocument.of(jobs.list(user)));

  static final Endpoint SHOW =
      of(
          Description.of("Shows a job, including its result once it has finished.", "answer.job"),
          (jobs, user, request) -> {
            String id = request.part("job");
            return JobDocument.of(jobs.find(user, id), jobs.result(user, id));
          });

  static final Endpoint LOG =
      of(
          Description.of("Shows the log of a job.", "answer.job-log")
              .with("from", "The number of the first line to return."),
          (jobs, user, request) -> {
            String from = request.query("from");
            long first = from == null ? 0 : ApiRequest.number(from, "from");
            return JsonOutput.line(jobs.lines(user, request.part("job"), first));
          });

  static final Endpoint CANCEL =
      of(
          Description.of("Requests cancellation of a running job.", "answer.job"),
          (jobs, user, request) -> {
            String id = request.part("job");
            jobs.cancel(user, id);
            return JobDocument.of(jobs.find(user, id), null);
          });

  private JobEndpoints() {}

  private interface Action {
    /** Returns the JSON document to send. */
    String run(Jobs jobs, Principal user, ApiRequest request) throws IOException;
  }

  private static Endpoint of(Description description, Action action) {
    return Endpoint.of(
        description,
        request ->
            request.enter(
                false,
                (_, user) ->
                    JobDocument.send(
                        request, 200, action.run(request.services().jobs(), user, request))));
  }
}
