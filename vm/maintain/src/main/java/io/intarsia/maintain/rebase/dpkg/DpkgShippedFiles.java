package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.ShippedFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** dpkg records the digests of regular files, but no modes, owners or targets of links. */
public final class DpkgShippedFiles implements ShippedFiles {
  private static final int DIGEST_LENGTH = 32;

  private final SystemFiles files;
  private final DpkgDatabase database;
  private final Map<String, Listed> listed = new HashMap<>();
  private final Map<String, List<String>> paths = new HashMap<>();
  private final Map<String, Map<String, String>> digests = new HashMap<>();

  /** The {@code name} is the file's path in the package, before any diversion. */
  private record Listed(DpkgPackage owner, String name) {}

  public DpkgShippedFiles(SystemFiles files) throws IOException {
    this.files = files;
    this.database = new DpkgDatabase(files);
    for (String key : database.packages().keySet()) {
      DpkgPackage pkg = database.installed(key);
      if (pkg != null) {
        Map<String, String> locations = database.fileLocations(pkg);
        locations.forEach((name, path) -> listed.put(path, new Listed(pkg, name)));
        paths.computeIfAbsent(pkg.name(), _ -> new ArrayList<>()).addAll(locations.values());
      }
    }
  }

  @Override
  public @Nullable String owner(String path) {
    Listed file = listed.get(path);
    return file == null ? null : file.owner.name() + " " + file.owner.version();
  }

  @Override
  public Collection<String> pathsOf(Set<String> packages) {
    return packages.stream().flatMap(name -> paths.getOrDefault(name, List.of()).stream()).toList();
  }

  @Override
  public boolean isEdited(String path) throws IOException {
    Listed file = listed.get(path);
    TreeEntry entry = files.find(path);
    String shipped = file == null ? null : digests(file.owner).get(file.name);
    if (shipped == null || entry == null) {
      return false;
    }
    if (entry.type() != FileType.FILE) {
      return true;
    }
    MessageDigest digest = MessageDigests.of("MD5");
    files.copy(path, entry, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return !HexFormat.of().formatHex(digest.digest()).equals(shipped);
  }

  private Map<String, String> digests(DpkgPackage pkg) throws IOException {
    Map<String, String> sums = digests.get(database.key(pkg));
    if (sums == null) {
      sums = new HashMap<>();
      for (String line : database.md5sums(pkg).split("\n", -1)) {
        if (line.length() > DIGEST_LENGTH + 2) {
          String name = SystemFiles.normalize(line.substring(DIGEST_LENGTH + 2));
          sums.put(name, line.substring(0, DIGEST_LENGTH));
        }
      }
      sums.putAll(pkg.conffiles());
      digests.put(database.key(pkg), sums);
    }
    return sums;
  }

  @Override
  public @Nullable Boolean hasShippedPermissions(String path) {
    return null;
  }
}
