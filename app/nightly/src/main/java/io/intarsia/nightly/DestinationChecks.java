package io.intarsia.nightly;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.Libraries;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Probes each destination with the job's own command, so that it has the same options and
 * environment as at night, and no terminal on which ssh could ask a question.
 */
record DestinationChecks(NightlySettings settings, NightlyHost host, Checklist checks) {
  private static final List<Key> KEYS = List.of(Key.PUSH, Key.MIRROR);

  /**
   * @param isStoreNew whether the store is yet to be created, so that an empty one must stand in
   */
  void run(boolean isStoreNew) throws IOException {
    if (!isStoreNew || KEYS.stream().noneMatch(settings::isOn)) {
      probe(List.of());
      return;
    }
    Path empty = Files.createTempDirectory(Path.of("/var/tmp"), "intarsia-test-");
    try {
      Libraries.create(empty, StoreOptions.DEFAULT).close();
      probe(List.of("--store=" + empty));
    } finally {
      FileTrees.delete(empty);
    }
  }

  private void probe(List<String> options) throws IOException {
    StepCommands commands = new StepCommands(settings, host);
    for (Key key : KEYS) {
      for (String to : settings.destinations(key)) {
        List<String> words =
            new ArrayList<>(key == Key.PUSH ? commands.push(to) : commands.mirror(to));
        words.addAll(List.of("--probe", "--quiet"));
        words.addAll(options);
        checks.run(
            key.text() + " " + to,
            "the destination is writable",
            new Remedies(key, to)::of,
            step -> commands.require(step, words));
      }
    }
  }

  void skip() {
    for (Key key : KEYS) {
      for (String to : settings.destinations(key)) {
        checks.add(
            key.text() + " " + to, Checklist.Status.SKIPPED, "the store check has failed", null);
      }
    }
  }
}
