package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Serves all requests for a remote with one rclone process, which keeps its connections open. */
final class RcloneSession implements RemoteSession {
  private final Rclone rclone;
  private final String path;
  private @Nullable RcloneControl control;
  private JsonNode description = MissingNode.getInstance();
  private JsonNode options = MissingNode.getInstance();

  RcloneSession(Rclone rclone, String path) {
    this.rclone = rclone.withAlias(path);
    this.path = path;
  }

  private RcloneControl connected() throws IOException {
    if (control != null && control.isRunning()) {
      return control;
    }
    RcloneControl started = new RcloneControl(rclone);
    control = started;
    options = call(started, "options/get", Map.of()).path("main");
    open(started);
    return started;
  }

  /** Concurrent requests would each open the remote, and log in. */
  private void open(RcloneControl process) throws IOException {
    description = call(process, "operations/fsinfo", Map.of("fs", Rclone.ALIAS));
  }

  /** Makes a call without which the process is of no use. */
  private JsonNode call(RcloneControl process, String method, Map<String, ?> parameters)
      throws IOException {
    CompletableFuture<JsonNode> result = new CompletableFuture<>();
    Task task = (_, _) -> result.complete(process.call(method, parameters));
    String error =
        step(process, Progress.none()).run(List.of(method), Pace.IN_ORDER, task).get(method);
    if (error != null) {
      disconnect();
      throw new StoppedException("rclone failed: " + error);
    }
    return result.resultNow();
  }

  private RcloneStep step(RcloneControl process, Progress progress) {
    int checkers = rclone.checkers(Backend.of(description));
    RcloneRequests requests =
        new RcloneRequests(process, path, checkers, rclone.count("LOW_LEVEL_RETRIES", 10));
    return new RcloneStep(process, requests, options, rclone.stall(), progress);
  }

  @Override
  public Backend backend() throws IOException {
    if (description.isEmpty()) {
      connected();
    }
    return Backend.of(description);
  }

  @Override
  public JsonNode configuration() throws IOException {
    return call(connected(), "config/dump", Map.of());
  }

  @Override
  public Map<String, String> forEach(List<String> items, Pace pace, Progress progress, Task task)
      throws IOException {
    RcloneControl process = connected();
    if (RcloneStep.number(options, "MaxTransfer") >= 0) {
      call(process, "core/stats-reset", Map.of()); // the limit applies to each step
    }
    return step(process, progress).run(items, pace, task);
  }

  /**
   * Back ends such as Google Drive remember the IDs of directories, which another update may have
   * removed and created again. SFTP and object stores cache nothing that can change.
   */
  @Override
  public void refresh() throws IOException {
    if (description.at("/Features/DirCacheFlush").asBoolean(false)) {
      RcloneControl process = connected();
      call(process, "fscache/clear", Map.of());
      open(process);
    }
  }

  @Override
  public void disconnect() {
    if (control != null) {
      control.close();
      control = null;
    }
  }
}
