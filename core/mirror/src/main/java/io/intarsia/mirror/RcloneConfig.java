package io.intarsia.mirror;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Follows remotes such as alias, crypt and union down to the places that hold their files. rclone
 * has no command for that.
 *
 * @param remotes the output of {@code rclone config dump}
 */
record RcloneConfig(JsonNode remotes, Map<String, String> environment) {
  private static final Pattern REMOTE =
      Pattern.compile("(:?[^,:/]+)((?:,(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+)?):(.*)", Pattern.DOTALL);
  private static final Pattern PARAMETER =
      Pattern.compile(",(\\w+)=(?:'((?:[^']|'')*+)'|\"((?:[^\"]|\"\")*+)\"|([^,]*))");
  private static final Pattern UPSTREAM = Pattern.compile("\"[^\"]*\"|\\S+");
  private static final Pattern LOOPBACK =
      Pattern.compile("(\\w+://)?(localhost|127(\\.\\d+){3}|\\[?::1]?)(:\\d+)?(/.*)?");
  private static final int MAX_LAYERS = 16;

  /**
   * Empty if the files are on another host. Below a layer that changes names, a directory exists
   * only up to that layer's root.
   */
  List<Path> directories(String path) {
    return directories(path, MAX_LAYERS);
  }

  private List<Path> directories(String path, int layers) {
    Layer layer = layer(path, layers);
    if (layer.directory() != null) {
      return List.of(layer.directory());
    }
    return layer.bases().stream().flatMap(base -> directories(base, layers - 1).stream()).toList();
  }

  /** Whether another host gets the files as they are. False for a remote that is not defined. */
  boolean exposes(String path) {
    return exposes(path, MAX_LAYERS);
  }

  private boolean exposes(String path, int layers) {
    Layer layer = layer(path, layers);
    return switch (layer.type()) {
      case "", "local", "memory" -> false;
      case "crypt" ->
          layer.setting().apply("no_data_encryption").equals("true") && exposesBase(layer, layers);
      case "union", "combine" -> exposesBase(layer, layers);
      default ->
          layer.bases().isEmpty()
              ? Stream.of("url", "host", "endpoint")
                  .map(layer.setting())
                  .noneMatch(LOOPBACK.asMatchPredicate())
              : exposesBase(layer, layers);
    };
  }

  private boolean exposesBase(Layer layer, int layers) {
    return layer.bases().stream().anyMatch(base -> exposes(base, layers - 1));
  }

  /**
   * @param bases the paths to which it passes its writes
   */
  private record Layer(
      String type, @Nullable Path directory, List<String> bases, UnaryOperator<String> setting) {}

  private Layer layer(String path, int layers) {
    if (Remote.isLocal(path)) {
      return new Layer("local", Path.of(path), List.of(), _ -> "");
    }
    Matcher remote = REMOTE.matcher(path);
    if (layers == 0 || !remote.matches()) {
      return new Layer("", null, List.of(), _ -> "");
    }
    String name = remote.group(1);
    String below = remote.group(3);
    String type = name.startsWith(":") ? name.substring(1) : setting(name, "", "type", Map.of());
    Map<String, String> parameters = parameters(remote.group(2));
    UnaryOperator<String> setting = option -> setting(name, type, option, parameters);
    List<String> bases = new ArrayList<>(List.of(setting.apply("remote")));
    for (MatchResult word : UPSTREAM.matcher(setting.apply("upstreams")).results().toList()) {
      String upstream = word.group().replace("\"", "").replaceFirst(":(nc|writeback)$", "");
      if (!upstream.endsWith(":ro")) {
        bases.add(type.equals("combine") ? upstream.replaceFirst("^[^=]*=", "") : upstream);
      }
    }
    return new Layer(
        type,
        type.equals("local") ? Path.of(below) : null,
        bases.stream()
            .filter(base -> !base.isEmpty())
            .map(base -> Remote.join(base, below))
            .toList(),
        setting);
  }

  /** Looks where rclone does, in the same order. Empty if the option is not set. */
  private String setting(String name, String type, String option, Map<String, String> parameters) {
    String value = remotes.path(name).path(option).asString("");
    value = environment.getOrDefault(variable(type, option), value);
    value = environment.getOrDefault(variable("config_" + name, option), value);
    return parameters.getOrDefault(option, value);
  }

  private static String variable(String scope, String option) {
    return ("rclone_" + scope + "_" + option).toUpperCase(Locale.ROOT);
  }

  private static Map<String, String> parameters(String text) {
    Map<String, String> parameters = new HashMap<>();
    for (MatchResult found : PARAMETER.matcher(text).results().toList()) {
      parameters.put(
          found.group(1),
          found.group(2) != null
              ? found.group(2).replace("''", "'")
              : found.group(3) != null ? found.group(3).replace("\"\"", "\"") : found.group(4));
    }
    return parameters;
  }
}
