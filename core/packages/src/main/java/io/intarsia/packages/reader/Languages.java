package io.intarsia.packages.reader;

import io.intarsia.packages.files.LostFileException;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.language.GoProgram;
import io.intarsia.packages.language.JavaArchive;
import io.intarsia.packages.language.NodePackage;
import io.intarsia.packages.language.PythonMetadata;
import io.intarsia.packages.language.RubyGem;
import io.intarsia.packages.language.YarnArchive;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds language packages and containers anywhere in a file system. */
record Languages(SystemTree system, FoundPackages found, Containers containers) {
  /** Paths stay short enough for {@link SoftwareCodec}, whatever the names. */
  private static final int MAX_DEPTH = 80;

  /** No program with Go's runtime is smaller. */
  private static final int MIN_GO_BYTES = 500_000;

  /** A smaller directory is not worth a cache entry. */
  private static final int MIN_CACHED_ENTRIES = 100;

  /** A directory, its path without a trailing slash, and its last four names, innermost first. */
  private record Location(SystemFile directory, String path, int depth, String... names) {
    Location child(SystemFile child) {
      return new Location(
          child, path + "/" + child.name(), depth + 1, child.name(), names[0], names[1], names[2]);
    }
  }

  /** Looks at all files below a directory. */
  void read(SystemFile root) throws IOException {
    ArrayDeque<Location> todo = new ArrayDeque<>();
    todo.push(new Location(root, "", 0, "", "", "", ""));
    while (!todo.isEmpty()) {
      Location location = todo.pop();
      try {
        containers.visit(system, location.directory, location.path);
        if (!found.isCached(location.directory)) {
          visit(location, todo);
        }
      } catch (LostFileException e) {
        found.lost(location.path, e);
      }
    }
  }

  private void visit(Location location, ArrayDeque<Location> todo) throws IOException {
    List<SystemFile> entries = location.directory.listOrSplit();
    boolean hasCandidates = false;
    for (SystemFile each : entries) {
      switch (each.kind()) {
        case PART -> {
          todo.push(new Location(each, location.path, location.depth, location.names));
          hasCandidates = true;
        }
        case DIRECTORY -> {
          if (location.depth < MAX_DEPTH) {
            todo.push(location.child(each));
          }
          hasCandidates = true;
        }
        case FILE -> {
          PackageFormat format = format(location, each);
          if (format != null) {
            found.read(each, location.path + "/" + each.name(), format);
          }
          readNode(location, each);
          hasCandidates |= format != null || dependsOnLocation(each.name());
        }
        default -> {}
      }
    }
    if (!hasCandidates && entries.size() >= MIN_CACHED_ENTRIES) {
      found.keepEmpty(location.directory);
    }
  }

  /** Node packages outside {@code node_modules}. Like any ZIP file, Yarn's may also hold JARs. */
  private void readNode(Location location, SystemFile file) throws IOException {
    String name = file.name();
    if (YarnArchive.isNamed(name)) {
      found.readAs("yarn", file, location.path + "/" + name, YarnArchive::read);
    } else if (name.equals("package.json") && NodePackage.mayHoldApplication(location.path)) {
      found.readAs("app", file, location.path + "/" + name, NodePackage::readApplication);
    }
  }

  /** Whether a name is read in some directories only. */
  private static boolean dependsOnLocation(String name) {
    return name.equals("METADATA")
        || name.equals("PKG-INFO")
        || name.equals("pom.properties")
        || name.equals("package.json")
        || name.endsWith(".gemspec");
  }

  private static @Nullable PackageFormat format(Location location, SystemFile file) {
    String name = file.name();
    String directory = location.names[0];
    boolean isEgg = directory.endsWith(".egg-info") || directory.equals("EGG-INFO");
    if ((name.equals("METADATA") && (isEgg || directory.endsWith(".dist-info")))
        || (name.equals("PKG-INFO") && isEgg)
        || name.endsWith(".egg-info")) {
      return PythonMetadata::read;
    }
    if (name.endsWith(".egg")) {
      return PythonMetadata::readEgg;
    }
    if (name.equals("package.json") && isInNodeModules(location)) {
      return NodePackage::read;
    }
    if (name.equals("pom.properties")
        && location.names[2].equals("maven")
        && location.names[3].equals("META-INF")) {
      return JavaArchive::readUnpacked;
    }
    if (JavaArchive.isNamed(name) && file.size() > 0) {
      return JavaArchive::read;
    }
    if (name.endsWith(".gemspec")
        && (directory.equals("specifications") || location.names[1].equals("specifications"))) {
      return RubyGem::read;
    }
    return file.isExecutable() && file.size() >= MIN_GO_BYTES && !name.contains(".so")
        ? GoProgram::read
        : null;
  }

  /** In {@code node_modules/NAME} or {@code node_modules/@SCOPE/NAME}. */
  private static boolean isInNodeModules(Location location) {
    return location.names[1].equals("node_modules")
        || (location.names[1].startsWith("@") && location.names[2].equals("node_modules"));
  }
}
