package io.intarsia.maintain.rebase.boot;

import io.intarsia.bytes.IoFunction;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The releases of the kernels that any side of a rebase has, longest first. */
public record Kernels(List<String> releases) {
  private static final List<String> MODULES = List.of("/usr/lib/modules", "/lib/modules");

  public static Kernels of(SystemFiles... sides) throws IOException {
    Set<String> names = new TreeSet<>();
    for (SystemFiles side : sides) {
      for (String directory : MODULES) {
        names.addAll(side.children(directory).keySet());
      }
      side.children("/boot").keySet().stream()
          .filter(name -> name.startsWith("vmlinuz-"))
          .forEach(name -> names.add(name.substring("vmlinuz-".length())));
    }
    return named(names);
  }

  /** Those that have any files in an opened system. */
  static Kernels of(ImageFiles root) throws IOException {
    Set<String> names = new TreeSet<>();
    for (String directory : MODULES) {
      root.list(directory).forEach(entry -> names.add(entry.name()));
    }
    root.list("/boot").stream()
        .filter(entry -> entry.name().startsWith("vmlinuz-"))
        .forEach(entry -> names.add(entry.name().substring("vmlinuz-".length())));
    return named(names);
  }

  private static Kernels named(Set<String> names) {
    return new Kernels(
        names.stream()
            .filter(name -> name.matches("\\d+\\.[\\w.+~-]+"))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList());
  }

  /** The release that a path or a line names; empty if there is none. */
  String in(String text) {
    return releases.stream().filter(text::contains).findFirst().orElse("");
  }

  List<String> moduleDirectoriesExcept(Set<String> kept) {
    return releases.stream()
        .filter(release -> !kept.contains(release))
        .flatMap(release -> MODULES.stream().map(directory -> directory + "/" + release))
        .toList();
  }

  /** The releases whose kernel is in an opened system. */
  Set<String> installed(ImageFiles root) throws IOException {
    return installed(root::isFile);
  }

  /** The releases whose kernel is in a stored system. */
  Set<String> installed(SystemFiles side) throws IOException {
    return installed(path -> side.find(path) != null);
  }

  private Set<String> installed(IoFunction<String, Boolean> exists) throws IOException {
    Set<String> installed = new TreeSet<>();
    for (String release : releases) {
      List<String> signs = new ArrayList<>(List.of("/boot/vmlinuz-" + release));
      for (String directory : MODULES) {
        signs.add(directory + "/" + release + "/modules.order");
        signs.add(directory + "/" + release + "/vmlinuz");
      }
      for (String sign : signs) {
        if (exists.apply(sign)) {
          installed.add(release);
        }
      }
    }
    return installed;
  }
}
