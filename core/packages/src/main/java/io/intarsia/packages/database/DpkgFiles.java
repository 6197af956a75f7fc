package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The file lists, checksums and diversions of dpkg. An oversized file counts as missing. */
public final class DpkgFiles {
  private static final String DPKG = "/var/lib/dpkg/";
  private static final int DIGEST_LENGTH = 32;
  private static final int MAX_LINES = 1_000_000;

  private final Map<String, SystemFile> info = new HashMap<>();
  private final Map<String, Diversion> diversions = new HashMap<>();

  /** Many packages can share one huge list, through hard links or by having the same name. */
  private long bytesLeft = 1L << 30;

  private record Diversion(String target, String exemptPackage) {}

  public DpkgFiles(SystemTree tree) throws IOException {
    for (String directory : List.of("status.d", "info")) {
      tree.list(DPKG + directory).forEach(file -> info.put(file.name(), file));
    }
    List<String> lines = lines(tree.file(DPKG + "diversions"));
    for (int i = 0; i + 2 < lines.size(); i += 3) {
      diversions.put(lines.get(i), new Diversion(lines.get(i + 1), lines.get(i + 2)));
    }
  }

  /** The paths of a package's files and directories, before diversions; empty if unknown. */
  public List<String> paths(InstalledPackage each) throws IOException {
    return lines(each, ".list");
  }

  /** The files of a package that have one of these names, where dpkg has put them. */
  public List<PackagedFile> named(InstalledPackage each, Set<String> names) throws IOException {
    List<String> paths = paths(each);
    // Distroless images have only the checksums.
    List<String> wanted =
        (paths.isEmpty() ? digests(each).keySet() : paths)
            .stream()
                .filter(path ->
                    path.startsWith("/") && names.contains(PackagedFile.name(diverted(each, path))))
                .toList();
    Map<String, String> digests = wanted.isEmpty() ? Map.of() : digests(each);
    return wanted.stream()
        .map(path -> new PackagedFile(diverted(each, path), "MD5", digests.getOrDefault(path, "")))
        .toList();
  }

  private String diverted(InstalledPackage each, String path) {
    Diversion diversion = diversions.get(path);
    return diversion == null || diversion.exemptPackage.equals(each.name())
        ? path
        : diversion.target;
  }

  private Map<String, String> digests(InstalledPackage each) throws IOException {
    Map<String, String> digests = new HashMap<>();
    for (String line : lines(each, ".md5sums")) {
      if (line.length() > DIGEST_LENGTH + 2) {
        String path = line.substring(DIGEST_LENGTH + 2);
        path = path.startsWith("./") ? path.substring(1) : path;
        digests.put(path.startsWith("/") ? path : "/" + path, line.substring(0, DIGEST_LENGTH));
      }
    }
    return digests;
  }

  private List<String> lines(InstalledPackage each, String suffix) throws IOException {
    SystemFile qualified = info.get(each.name() + ":" + each.architecture() + suffix);
    return lines(qualified != null ? qualified : info.get(each.name() + suffix));
  }

  private List<String> lines(@Nullable SystemFile file) throws IOException {
    if (file == null || file.kind() != SystemFile.Kind.FILE || file.size() > bytesLeft) {
      return List.of();
    }
    bytesLeft -= file.size();
    try (ByteSource source = file.open()) {
      return TextFile.lines(source).limit(MAX_LINES).toList();
    } catch (InvalidFileException e) {
      return List.of();
    }
  }
}
