package io.intarsia.packages.reader;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import io.intarsia.packages.database.DpkgFiles;
import io.intarsia.packages.files.PackagedFile;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the system packages that installed one system's language packages. In doubt, and beyond the
 * limits on its work, a package has no owner, so that a scan checks it separately.
 */
final class Ownership {
  /** pip writes this file beside {@code METADATA}, which it may replace with the same bytes. */
  private static final String INSTALLER = "INSTALLER";

  private static final int BUFFER_BYTES = 1 << 20;

  private final SystemTree tree;
  private final FoundPackages found;
  private final Facts facts;

  /** The indexes of the language packages without an owner, by the location of their file. */
  private final Map<String, List<Integer>> unowned = new HashMap<>();

  private final Map<String, Publisher> publishers = new HashMap<>();
  private int lookupsLeft = 100_000;
  private long hashBytesLeft = 8L << 30;

  Ownership(SystemTree tree, FoundPackages found, Facts facts) {
    this.tree = tree;
    this.found = found;
    this.facts = facts;
  }

  /** Registers the language packages from index {@code first} on, which are below a directory. */
  void add(SystemFile directory, int first) {
    String location = directory.location();
    for (int i = first; location != null && i < found.count(); i++) {
      unowned.computeIfAbsent(location + found.get(i).path(), _ -> new ArrayList<>()).add(i);
    }
  }

  /** Completes the origins of the system's packages, which start at index {@code first}. */
  void assign(@Nullable OperatingSystem system, int first) throws IOException {
    List<InstalledPackage> packages =
        IntStream.range(first, found.count()).mapToObj(found::get).toList();
    DpkgFiles dpkg = new DpkgFiles(tree);
    Publishers evidence = new Publishers(system, packages, dpkg);
    for (int i = first; i < found.count(); i++) {
      InstalledPackage each = found.get(i);
      if (each.origin() != null) {
        Publisher publisher = evidence.of(each);
        publishers.merge(each.name(), publisher, (a, b) -> a == b ? a : Publisher.THIRD_PARTY);
        found.setOrigin(i, new PackageOrigin(publisher, each.vendor(), each.moduleStream(), null));
      }
    }
    Set<String> names = new HashSet<>(Set.of(INSTALLER));
    unowned.keySet().forEach(location -> names.add(PackagedFile.name(location)));
    for (InstalledPackage each : packages) {
      if (each.manager().equals("dpkg") && !unowned.isEmpty()) {
        claim(each.name(), dpkg.named(each, names));
      }
    }
    if (!unowned.isEmpty()) {
      new Databases(tree, found).listFiles(names, this::claim);
    }
  }

  private void claim(String owner, List<PackagedFile> files) throws IOException {
    Publisher publisher = publishers.getOrDefault(owner, Publisher.UNKNOWN);
    Map<String, PackagedFile> byPath = new HashMap<>();
    files.forEach(file -> byPath.put(file.path(), file));
    for (PackagedFile file : files) {
      String location = locate(file);
      List<Integer> indexes = unowned.get(location);
      // A third party's libraries are checked anyway, so their files need not be read.
      if (indexes != null
          && (publisher == Publisher.THIRD_PARTY
              || (isUnchanged(file) && !isReinstalled(file, byPath)))) {
        PackageOrigin origin = new PackageOrigin(publisher, null, null, owner);
        indexes.forEach(index -> found.setOrigin(index, origin));
        unowned.remove(location);
      }
    }
  }

  /** Follows links to directories only: a package does not own the target of its link. */
  private @Nullable String locate(PackagedFile file) throws IOException {
    if (lookupsLeft == 0 || !file.path().startsWith("/")) {
      return null;
    }
    lookupsLeft--;
    SystemFile directory = tree.find(file.directory());
    return directory == null ? null : directory.location() + "/" + PackagedFile.name(file.path());
  }

  private boolean isReinstalled(PackagedFile file, Map<String, PackagedFile> listed)
      throws IOException {
    String path = file.directory() + INSTALLER;
    PackagedFile installer = listed.get(path);
    return file.path().endsWith(".dist-info/METADATA")
        && tree.file(path) != null
        && (installer == null || !isUnchanged(installer));
  }

  private boolean isUnchanged(PackagedFile listed) throws IOException {
    if (listed.digest().isEmpty()) {
      return true;
    }
    SystemFile file = tree.file(listed.path());
    if (file == null || file.size() > hashBytesLeft) {
      return false;
    }
    hashBytesLeft -= file.size();
    return HexFormat.of()
        .formatHex(digest(file, listed.algorithm()))
        .equalsIgnoreCase(listed.digest());
  }

  private byte[] digest(SystemFile file, String algorithm) throws IOException {
    Facts cache = facts.digests(algorithm);
    String id = file.id();
    byte[] known = id == null ? null : cache.find(id);
    if (known != null) {
      return known;
    }
    MessageDigest hash = MessageDigests.of(algorithm);
    try (ByteSource source = file.open()) {
      for (long at = 0; at < source.size(); at += BUFFER_BYTES) {
        hash.update(source.read(at, (int) Math.min(BUFFER_BYTES, source.size() - at)));
      }
    }
    byte[] digest = hash.digest();
    if (id != null) {
      cache.keep(id, digest);
    }
    return digest;
  }
}
