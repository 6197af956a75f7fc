package io.intarsia.maintain.rebase.dpkg;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A package's entry in dpkg's status file. */
record DpkgPackage(Stanza record) {
  private static final Pattern RELATION = Pattern.compile("(?:^|[,|])\\s*([^\\s,|(:]+)");

  private static final List<String> HEADER =
      List.of("Architecture", "Maintainer", "Installed-Size", "Pre-Depends", "Depends");

  String name() {
    return record.get("Package");
  }

  String architecture() {
    return record.get("Architecture");
  }

  String version() {
    return record.get("Version");
  }

  /** The selection, such as {@code install} or {@code hold}. */
  String selection() {
    return record.get("Status").split(" ", 2)[0];
  }

  /** The state, such as {@code installed} or {@code config-files}. */
  String state() {
    String status = record.get("Status");
    return status.substring(status.lastIndexOf(' ') + 1);
  }

  /** The name, qualified with the architecture if that differs from {@code nativeArchitecture}. */
  String key(String nativeArchitecture) {
    boolean isNative = architecture().equals("all") || architecture().equals(nativeArchitecture);
    return isNative ? name() : name() + ":" + architecture();
  }

  /** The package names in a field such as {@code Depends}, without versions and architectures. */
  List<String> relations(String field) {
    return RELATION.matcher(record.get(field)).results().map(each -> each.group(1)).toList();
  }

  /** The control fields that tell builds of the same version apart. */
  String header() {
    return HEADER.stream().map(record::get).collect(Collectors.joining("\n"));
  }

  /** The MD5 of each conffile as shipped, by path. */
  Map<String, String> conffiles() {
    Map<String, String> sums = new LinkedHashMap<>();
    for (String line : record.get("Conffiles").split("\n", -1)) {
      String[] fields = line.strip().split(" ", -1);
      if (fields.length == 2) {
        sums.put(fields[0], fields[1]);
      }
    }
    return sums;
  }

  /** Whether a conffile is left over from an older version. */
  boolean isObsolete(String path) {
    return record.get("Conffiles").contains(path + " ") && !conffiles().containsKey(path);
  }
}
