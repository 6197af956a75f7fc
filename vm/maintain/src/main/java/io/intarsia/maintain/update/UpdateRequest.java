package io.intarsia.maintain.update;

import io.intarsia.bytes.IoFunction;
import io.intarsia.live.CommitRequest;
import io.intarsia.maintain.system.OpenSystem;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The options of an update. Both functions get the {@linkplain UpdateResult#pending pending
 * changes}, and are not called if there are none.
 *
 * @param proceeds whether to install them
 * @param timeout for finding the updates, and again for installing them; at least a second
 */
public record UpdateRequest(
    IoFunction<List<String>, Boolean> proceeds,
    Function<List<String>, CommitRequest> commit,
    Duration timeout) {
  public UpdateRequest(
      IoFunction<List<String>, Boolean> proceeds, Function<List<String>, CommitRequest> commit) {
    this(proceeds, commit, OpenSystem.TIMEOUT);
  }
}
