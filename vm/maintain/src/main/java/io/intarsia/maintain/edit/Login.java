package io.intarsia.maintain.edit;

import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** A way for a user to log in to a guest. */
public sealed interface Login permits Password, SshKeys {

  /** Sets up this login in an opened system. */
  void addTo(ImageFiles root, Consumer<String> warnings) throws IOException;

  /** Why this login may not work in the system as it is now; checked after all have been added. */
  default List<String> obstacles(ImageFiles root) throws IOException {
    return List.of();
  }

  /** Text for the version's message, without secrets. */
  String description();
}
