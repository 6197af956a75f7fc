package io.intarsia.maintain.rebase.rpm;

import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The package names that the versionlock files of dnf and yum mention. */
record VersionLocks(List<Pattern> names) {
  /** {@code NAME-EPOCH:VERSION-RELEASE.*} for dnf, {@code EPOCH:NAME-VERSION-RELEASE.*} for yum. */
  private static final Pattern LIST_ENTRY =
      Pattern.compile("(?m)^[ \\t]*(?:\\d+:)?([^\\s#!]+?)-\\d[^-\\s]*(?:-[^-\\s]+)?[ \\t\\r]*$");

  private static final Pattern TOML_ENTRY = Pattern.compile("\\bname\\s*=\\s*[\"']([^\"'\\s]+)");

  static VersionLocks of(SystemFiles files) throws IOException {
    return parse(
        files.read("/etc/dnf/plugins/versionlock.list")
            + "\n"
            + files.read("/etc/yum/pluginconf.d/versionlock.list"),
        files.read("/etc/dnf/versionlock.toml"));
  }

  static VersionLocks parse(String list, String toml) {
    List<Pattern> names = new ArrayList<>();
    LIST_ENTRY.matcher(list).results().forEach(entry -> names.add(glob(entry.group(1))));
    TOML_ENTRY
        .matcher(toml.replaceAll("(?m)^[ \\t]*#.*", ""))
        .results()
        .forEach(entry -> names.add(glob(entry.group(1))));
    return new VersionLocks(names);
  }

  private static Pattern glob(String name) {
    return Pattern.compile(Pattern.quote(name).replace("*", "\\E.*\\Q"));
  }

  boolean contains(String name) {
    return names.stream().anyMatch(each -> each.matcher(name).matches());
  }
}
