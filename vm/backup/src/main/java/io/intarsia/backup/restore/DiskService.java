package io.intarsia.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Keeps an {@code intarsia nbd} running for the live images of one VM, beyond this process. */
sealed interface DiskService permits DetachedProcess, SystemdUnits {

  /**
   * What a server is to do.
   *
   * @param name of the server, and of its files
   * @param user number of the user who alone may open the socket
   */
  record Task(
      RestoreRequest.Program program, String name, List<String> exports, Path socket, int user) {}

  /** Whether a server of that name is set up. */
  boolean has(String name);

  /** Returns when the server answers. */
  Restored.Server start(Task task, Undo undo) throws IOException;
}
