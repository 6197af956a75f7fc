package io.intarsia.maintain.edit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** A way for a user to log in to a guest. */
public sealed interface Login permits Password, SshKeys {

  /** Sets up this login in the system mounted at {@code root}. */
  void addTo(Path root, Consumer<String> warnings) throws IOException;

  /** Why this login may not work in the system as it is now; checked after all have been added. */
  default List<String> obstacles(Path root) throws IOException {
    return List.of();
  }

  /** Text for the version's message, without secrets. */
  String description();
}
