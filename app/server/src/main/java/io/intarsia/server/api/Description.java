package io.intarsia.server.api;

import io.intarsia.command.table.CommandHelp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI description of a route.
 *
 * @param summary one sentence
 * @param parameters the query parameters
 * @param body describes the request body; null if there is none
 * @param document the response schema; null for a binary or empty response
 * @param status the status on success
 * @param mayBeJob whether the response may be a job instead
 */
record Description(
    String summary,
    List<CommandHelp.Option> parameters,
    @Nullable String body,
    @Nullable String document,
    int status,
    boolean mayBeJob) {

  static Description of(String summary, @Nullable String document) {
    return new Description(summary, List.of(), null, document, 200, false);
  }

  Description with(String name, String text) {
    List<CommandHelp.Option> all = new java.util.ArrayList<>(parameters);
    all.add(new CommandHelp.Option(name, text, false));
    return new Description(summary, all, body, document, status, mayBeJob);
  }

  /** Adds a request body. */
  Description withBody(String what) {
    return new Description(summary, parameters, what, document, status, mayBeJob);
  }

  /** Sets the success status. */
  Description withStatus(int newStatus) {
    return new Description(summary, parameters, body, document, newStatus, mayBeJob);
  }
}
