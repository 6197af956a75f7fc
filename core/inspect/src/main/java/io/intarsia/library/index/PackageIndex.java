package io.intarsia.library.index;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Root;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.reader.SoftwareCodec;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The distinct packages of all versions, numbered from 0, and the versions that contain each. It is
 * one small file that is rewritten when versions are added. If two processes rewrite it
 * concurrently, one of them repeats its work later.
 */
public final class PackageIndex {
  private static final String FILE = "search/packages.index";
  private static final String MAGIC = "INTPKGS\n";
  private static final int FORMAT_VERSION = SoftwareCodec.REVISION;
  private static final int HEADER_LENGTH = 16;
  private static final int MAX_BYTES = 1 << 30;
  private static final int MAX_PACKAGES = 1 << 24;

  private final List<InstalledPackage> packages = new ArrayList<>();
  private final Map<Fingerprint, int[]> versions = new HashMap<>();

  /** An index that contains at least these versions. */
  public static PackageIndex of(Workspace workspace, List<VersionFinder.Found> versions)
      throws IOException {
    BlobStore blobs = workspace.store().parts().blobs();
    PackageIndex index = read(blobs);
    List<VersionFinder.Found> missing =
        versions.stream().filter(each -> !index.versions.containsKey(each.manifest())).toList();
    if (missing.isEmpty()) {
      return index;
    }
    PackageIndex grown = index.only(workspace.read(Catalog::roots));
    grown.add(new VersionSoftware(workspace), missing);
    if (workspace.isWritable()) {
      grown.write(blobs);
    }
    return grown;
  }

  public List<InstalledPackage> packages() {
    return packages;
  }

  /** The numbers of the packages that a version has. */
  public int[] of(VersionFinder.Found version) {
    return versions.getOrDefault(version.manifest(), new int[0]);
  }

  /** Drops the removed versions if there are many of them. */
  private PackageIndex only(List<Root> present) {
    if (versions.size() < 2 * present.size()) {
      return this;
    }
    Set<Fingerprint> kept = new HashSet<>();
    present.forEach(root -> kept.add(Fingerprint.read(root.manifest(), 0)));
    PackageIndex index = new PackageIndex();
    Numbering numbering = index.new Numbering();
    versions.forEach((manifest, numbers) -> {
      if (kept.contains(manifest)) {
        List<InstalledPackage> all = new ArrayList<>();
        for (int number : numbers) {
          all.add(packages.get(number));
        }
        index.versions.put(manifest, numbering.of(all));
      }
    });
    return index;
  }

  private void add(VersionSoftware software, List<VersionFinder.Found> missing) throws IOException {
    Numbering numbering = new Numbering();
    software.each(
        missing, (version, all) -> versions.put(version.manifest(), numbering.of(all.packages())));
  }

  private final class Numbering {
    private final Map<InstalledPackage, Integer> numbers = new HashMap<>();

    Numbering() {
      for (int i = 0; i < packages.size(); i++) {
        numbers.put(packages.get(i), i);
      }
    }

    int[] of(List<InstalledPackage> all) {
      int[] found = new int[all.size()];
      for (int i = 0; i < found.length; i++) {
        Integer number = numbers.putIfAbsent(all.get(i), packages.size());
        if (number == null) {
          number = packages.size();
          packages.add(all.get(i));
        }
        found[i] = number;
      }
      return found;
    }
  }

  private static PackageIndex read(BlobStore blobs) throws IOException {
    try {
      return decode(Blobs.readAll(blobs, FILE, MAX_BYTES));
    } catch (NoSuchFileException | StoreException | EOFException e) {
      return new PackageIndex();
    }
  }

  private static PackageIndex decode(byte[] bytes) throws IOException {
    int end = bytes.length - 8;
    if (end < HEADER_LENGTH) {
      throw new DamagedException(FILE, "unexpected end of file");
    }
    Magic.check(FILE, bytes, MAGIC, FORMAT_VERSION, end);
    BodyReader body = new BodyReader(bytes, HEADER_LENGTH, end - HEADER_LENGTH);
    PackageIndex index = new PackageIndex();
    index.packages.addAll(SoftwareCodec.decode(body.bytes(MAX_BYTES)).packages());
    while (body.remaining() > 0) {
      Fingerprint manifest = Fingerprint.read(body.raw(Fingerprint.LENGTH), 0);
      int[] numbers = new int[body.count(MAX_PACKAGES, 1)];
      long expected = 0;
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = Math.toIntExact(expected + body.signed());
        expected = numbers[i] + 1L;
      }
      index.versions.put(manifest, numbers);
    }
    return index;
  }

  private byte[] encode() throws IOException {
    BodyWriter body = new BodyWriter();
    body.raw(new byte[HEADER_LENGTH], 0, HEADER_LENGTH);
    body.bytes(
        SoftwareCodec.encode(
            new InstalledSoftware(null, packages, List.of(), List.of(), List.of())));
    versions.forEach((manifest, numbers) -> {
      body.raw(manifest.toBytes(), 0, Fingerprint.LENGTH).varint(numbers.length);
      long expected = 0;
      for (int number : numbers) {
        body.signed(number - expected);
        expected = number + 1L;
      }
    });
    int end = body.length();
    byte[] bytes = body.i64(0).toByteArray();
    Magic.put(bytes, MAGIC, FORMAT_VERSION);
    LittleEndian.put64(bytes, end, TwinCrc.of(bytes, 0, end));
    return bytes;
  }

  private void write(BlobStore blobs) throws IOException {
    byte[] bytes = encode();
    try {
      Blobs.writeLosable(blobs, FILE, bytes);
    } catch (FileSystemException | StoreException | ClusterException e) {
      DebugLog.ignored("cannot save the package index", e);
      return; // on a full disk the next search makes it again
    }
  }
}
