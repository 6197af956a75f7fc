package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import tools.jackson.databind.JsonNode;

/** The temporary live images that edits make. */
final class Clones {
  private Clones() {}

  /** Takes their names from the store's log, because other tests mount images at the same time. */
  static void assertNoneRemainsOrIsMounted(Cli cli) {
    assertThat(cli.json("live")).isEmpty();
    String mounts = Tool.run("cat", "/proc/self/mountinfo").text();
    for (JsonNode entry : cli.json("log")) {
      if (entry.get("action").asString().equals("clone")) {
        assertThat(mounts).doesNotContain(" live/" + entry.get("image").asString() + " ");
      }
    }
  }
}
