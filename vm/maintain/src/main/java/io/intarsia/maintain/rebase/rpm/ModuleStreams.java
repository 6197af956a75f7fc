package io.intarsia.maintain.rebase.rpm;

import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The dnf module streams that the image chose itself. The temporary repository has no module
 * metadata, so dnf cannot keep other streams out.
 *
 * @param chosen {@code MODULE:STREAM} by module; empty for a disabled module
 */
record ModuleStreams(Map<String, String> chosen) {
  private static final String SETTINGS = "/etc/dnf/modules.d";

  /** With {@code prefersTheirs}, leaves out the modules whose stream the base has switched too. */
  static ModuleStreams of(RpmSystem common, RpmSystem ours, RpmSystem theirs, boolean prefersTheirs)
      throws IOException {
    Map<String, String> inherited = streams(common);
    Map<String, String> chosen = streams(ours);
    chosen.entrySet().removeAll(inherited.entrySet());
    if (prefersTheirs) {
      Map<String, String> switched = streams(theirs);
      switched.entrySet().removeAll(inherited.entrySet());
      chosen.keySet().removeAll(switched.keySet());
    }
    return new ModuleStreams(chosen);
  }

  /** The streams of the installed packages, unless dnf's settings name others. */
  private static Map<String, String> streams(RpmSystem system) throws IOException {
    Map<String, String> streams = new HashMap<>();
    for (RpmPackage each : system.packages().values()) {
      String stream = each.moduleStream();
      if (stream != null) {
        streams.put(module(stream), stream);
      }
    }
    for (String file : system.files().children(SETTINGS).keySet()) {
      String text = file.endsWith(".module") ? system.files().read(SETTINGS + "/" + file) : "";
      String module = setting(text, "name");
      String state = setting(text, "state");
      if (state.equals("enabled")) {
        streams.put(module, module + ":" + setting(text, "stream"));
      } else if (state.equals("disabled")) {
        streams.put(module, "");
      }
    }
    return streams;
  }

  private static String setting(String text, String key) {
    Matcher line = Pattern.compile("(?m)^" + key + "[ \\t]*=[ \\t]*(\\S*)").matcher(text);
    return line.find() ? line.group(1) : "";
  }

  private static String module(String stream) {
    return stream.substring(0, stream.indexOf(':'));
  }

  /** Whether replacing the image's package with the base's would leave a chosen stream. */
  boolean forbids(@Nullable RpmPackage ours, @Nullable RpmPackage theirs) {
    String our = ours == null ? null : ours.moduleStream();
    String their = theirs == null ? null : theirs.moduleStream();
    if (our != null && chosen.containsValue(our) && !our.equals(their)) {
      return true;
    }
    return their != null && !chosen.getOrDefault(module(their), their).equals(their);
  }
}
