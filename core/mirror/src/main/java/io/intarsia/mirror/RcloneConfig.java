package io.intarsia.mirror;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Follows remotes such as alias, crypt and union down to the local directories that hold their
 * files. rclone has no command for that.
 *
 * @param remotes the output of {@code rclone config dump}
 */
record RcloneConfig(JsonNode remotes, Map<String, String> environment) {
  private static final Pattern REMOTE =
      Pattern.compile("(:?[^,:/]+)((?:,(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+)?):(.*)", Pattern.DOTALL);
  private static final Pattern PARAMETER =
      Pattern.compile(",(\\w+)=(?:'((?:[^']|'')*+)'|\"((?:[^\"]|\"\")*+)\"|([^,]*))");
  private static final Pattern UPSTREAM = Pattern.compile("\"[^\"]*\"|\\S+");
  private static final int MAX_LAYERS = 16;

  /**
   * Empty if the files are on another host. Below a layer that changes names, a directory exists
   * only up to that layer's root.
   */
  List<Path> directories(String path) {
    return directories(path, MAX_LAYERS);
  }

  private List<Path> directories(String path, int layers) {
    if (Remote.isLocal(path)) {
      return List.of(Path.of(path));
    }
    Matcher remote = REMOTE.matcher(path);
    if (layers == 0 || !remote.matches()) {
      return List.of();
    }
    String name = remote.group(1);
    String below = remote.group(3);
    String type = name.startsWith(":") ? name.substring(1) : setting(name, "", "type", Map.of());
    if (type.equals("local")) {
      return List.of(Path.of(below));
    }
    Map<String, String> parameters = parameters(remote.group(2));
    List<String> bases = new ArrayList<>(List.of(setting(name, type, "remote", parameters)));
    for (MatchResult word :
        UPSTREAM.matcher(setting(name, type, "upstreams", parameters)).results().toList()) {
      String upstream = word.group().replace("\"", "").replaceFirst(":(nc|writeback)$", "");
      if (!upstream.endsWith(":ro")) {
        bases.add(type.equals("combine") ? upstream.replaceFirst("^[^=]*=", "") : upstream);
      }
    }
    return bases.stream()
        .filter(base -> !base.isEmpty())
        .flatMap(base -> directories(Remote.join(base, below), layers - 1).stream())
        .toList();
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
