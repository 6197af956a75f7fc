package io.intarsia.server.api;

import io.intarsia.command.CommandHelp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What clients should know of an address.
 *
 * @param summary one sentence
 * @param parameters in the query
 * @param body what the request's body is, for people; null if it has none
 * @param document the schema of the answer; null if it is bytes, or nothing
 * @param status of an answer that is no error
 * @param mayBeJob whether the answer may be a job instead
 */
record Description(
    String summary,
    List<CommandHelp.Option> parameters,
    @Nullable String body,
    @Nullable String document,
    int status,
    boolean mayBeJob) {

  /** Of an address without parameters. */
  static Description of(String summary, @Nullable String document) {
    return new Description(summary, List.of(), null, document, 200, false);
  }

  /** The same with a parameter in the query. */
  Description with(String name, String text) {
    List<CommandHelp.Option> all = new java.util.ArrayList<>(parameters);
    all.add(new CommandHelp.Option(name, text, false));
    return new Description(summary, all, body, document, status, mayBeJob);
  }

  /** The same with a body. */
  Description taking(String what) {
    return new Description(summary, parameters, what, document, status, mayBeJob);
  }

  /** The same with another status. */
  Description answering(int newStatus) {
    return new Description(summary, parameters, body, document, newStatus, mayBeJob);
  }
}
