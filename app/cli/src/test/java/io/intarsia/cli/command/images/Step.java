package io.intarsia.cli.command.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.Run;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A row of {@link ImageLifeCycleTest}: a command, and what it must do in every setting. */
final class Step {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private final String command;
  private final Set<String> ignoredKeys = new HashSet<>(Set.of("seconds"));
  private final Map<Setting, String> refusals = new EnumMap<>(Setting.class);
  private final List<BiConsumer<JsonNode, Path>> checks = new ArrayList<>();
  private int status;

  private Step(String command) {
    this.command = command;
  }

  /** A command as {@link Deployment#run} takes it. It runs with {@code --json}. */
  static Step step(String command) {
    return new Step(command);
  }

  Step exits(int expected) {
    status = expected;
    return this;
  }

  /** Expects exactly these values of a key, at any depth of the output. */
  Step gives(String key, String... values) {
    checks.add(
        (json, _) -> assertThat(json.findValuesAsString(key)).as(key).containsExactly(values));
    return this;
  }

  /** Expects a text anywhere in the output. */
  Step mentions(String text) {
    checks.add((json, _) -> assertThat(json.toString()).contains(text));
    return this;
  }

  /** Expects the sum of some numbers to be in a range, within which the settings may differ. */
  Step givesBetween(long min, long max, String... keys) {
    checks.add((json, _) -> {
      long sum = Arrays.stream(keys).mapToLong(key -> json.findValue(key).asLong()).sum();
      assertThat(sum).as(String.join(" + ", keys)).isBetween(min, max);
    });
    return ignoring(keys);
  }

  /** Expects two files in the home directory to be identical afterwards. */
  Step writes(String file, String original) {
    checks.add(
        (_, home) -> assertThat(home.resolve(file)).hasSameBinaryContentAs(home.resolve(original)));
    return this;
  }

  /** Lets the settings differ in these keys, at any depth. */
  Step ignoring(String... keys) {
    ignoredKeys.addAll(List.of(keys));
    return this;
  }

  /**
   * Expects a refusal that the manual documents. The command is then run on the store's host, so
   * that later steps start from the same state everywhere.
   */
  Step refused(String message, Setting... settings) {
    for (Setting setting : settings) {
      refusals.put(setting, message);
    }
    return this;
  }

  /** Runs and checks the command, and returns the output that all settings must agree on. */
  String run(Deployment deployment, Setting setting, Path home) throws Exception {
    Run run = deployment.run("--json " + command);
    try {
      String refusal = refusals.get(setting);
      if (refusal != null) {
        assertThat(run.status()).isNotZero();
        assertThat(run.err()).contains(refusal);
        run = deployment.runOnHost("--json " + command);
      }
      assertThat(run.status()).as("exit status").isEqualTo(status);
      JsonNode json = MAPPER.readTree(run.text().replace(home.toString(), "~"));
      checks.forEach(check -> check.accept(json, home));
      removeIgnoredKeys(json);
      return json.toString();
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s: %s: %s\n%s%s".formatted(setting, command, e.getMessage(), run.err(), run.text()), e);
    }
  }

  private void removeIgnoredKeys(JsonNode json) {
    if (json instanceof ObjectNode object) {
      object.remove(ignoredKeys);
    }
    json.forEach(this::removeIgnoredKeys);
  }

  @Override
  public String toString() {
    return command;
  }
}
