package io.intarsia.library.maintenance;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;

/** Runs the calls that store data. If the store is full, the error says what a purge would free. */
public record PurgeAdvice(Workspaces workspaces) {
  public <T> T call(Workspaces.Call<T> storing) throws IOException {
    try {
      return workspaces.call(storing);
    } catch (StoreFullException full) {
      throw explain(full);
    }
  }

  public void run(Workspaces.Action storing) throws IOException {
    try {
      workspaces.run(storing);
    } catch (StoreFullException full) {
      throw explain(full);
    }
  }

  private StoreFullException explain(StoreFullException full) {
    long bytes = 0;
    try {
      bytes =
          workspaces.callAlone(each -> new CollectGarbage(each, Progress.none()).purgeableBytes());
    } catch (IOException e) {
      DebugLog.ignored("cannot estimate what a purge would free", e);
    }
    return bytes <= 0
        ? full
        : full.adding(
            "purging the versions in 'intarsia list --removed' would free " + SizeText.of(bytes));
  }
}
