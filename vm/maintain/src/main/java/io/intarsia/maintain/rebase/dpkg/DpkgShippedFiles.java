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
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** dpkg and ucf record the digests of regular files, but no modes, owners or targets of links. */
public final class DpkgShippedFiles implements ShippedFiles {
  private static final int DIGEST_LENGTH = 32;

  private static final String UCF = "/var/lib/ucf/";

  private final SystemFiles files;
  private final DpkgDatabase database;
  private final Map<String, Listed> listed = new HashMap<>();
  private final Map<String, List<String>> paths = new HashMap<>();
  private final Map<String, Map<String, String>> digests = new HashMap<>();

  private final Set<String> configuration = new HashSet<>();
  private final Map<String, String> ucfDigests = new HashMap<>();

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
        pkg.conffiles()
            .keySet()
            .forEach(name -> configuration.add(locations.getOrDefault(name, name)));
      }
    }
    for (String line : files.read(UCF + "hashfile").split("\n", -1)) {
      if (line.length() > DIGEST_LENGTH + 2) {
        ucfDigests.put(
            SystemFiles.normalize(line.substring(DIGEST_LENGTH).strip()),
            line.substring(0, DIGEST_LENGTH));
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
    TreeEntry entry = files.find(path);
    String shipped = digest(path);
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

  @Override
  public boolean isConfiguration(String path) {
    return configuration.contains(path) || ucfDigests.containsKey(path);
  }

  @Override
  public @Nullable String original(String path) throws IOException {
    String copy = files.read(UCF + "cache/" + path.replace('/', ':'));
    return hasShippedText(path, copy) ? copy : null;
  }

  @Override
  public boolean hasShippedText(String path, String text) throws IOException {
    byte[] digest = MessageDigests.of("MD5").digest(SystemFiles.bytes(text));
    return HexFormat.of().formatHex(digest).equals(digest(path));
  }

  private @Nullable String digest(String path) throws IOException {
    Listed file = listed.get(path);
    return file == null ? ucfDigests.get(path) : digests(file.owner).get(file.name);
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
