package io.intarsia.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Keeps an {@code intarsia nbd} running for the live images of one VM after this process exits. */
sealed interface DiskService permits DetachedProcess, SystemdUnits {

  /**
   * The configuration of a server.
   *
   * @param name of the server, and of its files
   * @param user ID of the only user who may open the socket
   */
  record Task(
      RestoreRequest.Program program, String name, List<String> exports, Path socket, int user) {}

  /** Whether a server of that name is set up. */
  boolean has(String name);

  /** Returns when the server answers. */
  Restored.Server start(Task task, Undo undo) throws IOException;
}
