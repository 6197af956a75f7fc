package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client's keys to an encrypted store: common ones that are never removed, and its own, which it
 * adds and removes. A plain store has none.
 */
final class SoakKeys {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final int MAX_OWN_KEYS = 5;

  private final Cli cli;
  private final Path directory;
  private final List<Path> common;
  private final Random random;

  /** Maps this client's key files to their slot IDs. */
  private final Map<Path, Integer> own = new TreeMap<>();

  private int keyCount;

  /**
   * @param directory of the key files
   * @param common key files that always open the store; none if it is not encrypted
   */
  SoakKeys(Cli cli, Path directory, List<Path> common, Random random) {
    this.cli = cli;
    this.directory = directory;
    this.common = common;
    this.random = random;
  }

  /** A command that may be killed. */
  @FunctionalInterface
  interface Command {
    Cli.Outcome run(Object... words) throws Exception;
  }

  boolean exist() {
    return !common.isEmpty();
  }

  /** Adds a random valid key to the arguments. */
  Object[] with(Object... words) {
    List<Path> all = new ArrayList<>(common);
    all.addAll(own.keySet());
    return all.isEmpty() ? words : with(all.get(random.nextInt(all.size())), words);
  }

  private static Object[] with(Path key, Object... words) {
    List<Object> all = new ArrayList<>(List.of("--key-file", key));
    all.addAll(List.of(words));
    return all.toArray();
  }

  /** Changes the keys of the store. */
  void change(Command command) throws Exception {
    switch (random.nextInt(6)) {
      case 0, 1 -> add(command);
      case 2 -> remove(command);
      case 3, 4 -> command.run("key", "rotate");
      default -> command.run("key", "rotate", "--reencrypt");
    }
  }

  private void add(Command command) throws Exception {
    if (own.size() == MAX_OWN_KEYS) {
      return;
    }
    Path key = directory.resolve("key-" + keyCount++);
    if (random.nextInt(4) == 0) {
      Files.writeString(key, "passphrase " + random.nextLong() + "\n");
    } else {
      Files.write(key, TestKeys.hexadecimal(random.nextLong()));
    }
    Cli.Outcome outcome = command.run("key", "add", "--new-key-file", key);
    if (outcome.status() == 0 || opens(key)) {
      own.put(key, slot(key));
    }
  }

  private void remove(Command command) throws Exception {
    if (own.isEmpty()) {
      return;
    }
    Path key = List.copyOf(own.keySet()).get(random.nextInt(own.size()));
    int slot = own.getOrDefault(key, 0);
    Cli.Outcome outcome = command.run("key", "remove", slot, "--allow-incomplete=rotation");
    if (outcome.status() == 0 || !opens(key)) {
      assertThat(opens(key)).as("removed key %s opens the store", key).isFalse();
      own.remove(key);
    }
  }

  private boolean opens(Path key) {
    Cli.Outcome outcome = cli.run(with(key, "list"));
    if (outcome.status() != 0) {
      assertThat(outcome.err()).contains("wrong passphrase or key");
    }
    return outcome.status() == 0;
  }

  private int slot(Path key) {
    for (JsonNode each : MAPPER.readTree(cli.good(with(key, "--json", "key", "list")))) {
      if (each.get("inUse").booleanValue()) {
        return each.get("id").intValue();
      }
    }
    throw new AssertionError(key + " opens the store, and is no key of it");
  }

  /** Asserts that every valid key opens the store. */
  void check() {
    for (Path key : common) {
      assertThat(opens(key)).as(key.toString()).isTrue();
    }
    for (Path key : own.keySet()) {
      assertThat(opens(key)).as(key.toString()).isTrue();
    }
  }

  /** A key file of random bytes. */
  static Path make(Path file, long seed) throws IOException {
    return Images.random(file, seed, 48);
  }
}
