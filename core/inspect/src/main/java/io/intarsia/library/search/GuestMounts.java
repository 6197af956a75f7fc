package io.intarsia.library.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.MountedSystem;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where the system that boots mounts the file systems of a version; the root comes first, and outer
 * mounts precede inner ones.
 */
record GuestMounts(List<Mount> mounts) {
  static final GuestMounts NONE = new GuestMounts(List.of());

  private static final String KIND = "mounts-4";

  /**
   * @param isFollowed false if only patterns match it, as for a {@code noauto} entry
   */
  record Mount(String partition, GuestPaths.Alias alias, boolean isFollowed) {}

  /** The mounts are cached, so that a search need not read the manifests of every version. */
  static GuestMounts of(Workspace workspace, DerivedFacts facts, Fingerprint manifest)
      throws IOException {
    byte[] known = facts.find(manifest, KIND);
    if (known != null) {
      return new GuestMounts(decode(known));
    }
    try {
      return read(workspace, facts, manifest);
    } catch (DamagedException
        | MissingChunkException
        | InvalidObjectException
        | LibraryException e) {
      return NONE; // the version's coverage warns about this
    }
  }

  GuestPaths paths(String partition) {
    return new GuestPaths(
        mounts.stream()
            .filter(each -> each.partition.equals(partition))
            .map(Mount::alias)
            .filter(alias -> !alias.source().equals(alias.point()))
            .toList());
  }

  boolean isRoot(String partition) {
    return !mounts.isEmpty() && mounts.getFirst().partition.equals(partition);
  }

  /** Describes a file of the version, with its path in the guest. */
  SearchHit hit(
      VersionFinder.Found version, String partition, ListedFile file, @Nullable Glob glob) {
    return new SearchHit(
        version.image().name(),
        version.number(),
        partition,
        file,
        guestPath(partition, file, glob));
  }

  /** Of several paths, prefers one that was asked for, then one that leads to further mounts. */
  private byte @Nullable [] guestPath(String partition, ListedFile file, @Nullable Glob glob) {
    boolean isDirectory = file.type() == FileType.DIRECTORY;
    String stored = GuestPaths.withSlash(file.path());
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < mounts.size(); i++) {
      Mount mount = mounts.get(i);
      if (mount.isFollowed
          && mount.partition.equals(partition)
          && stored.startsWith(mount.alias.source())) {
        String path = mount.alias.apply(stored);
        if (!isCovered(i, path, isDirectory)) {
          paths.add(path);
        }
      }
    }
    Predicate<String> isAskedFor =
        path ->
            glob != null && glob.matchesWholePath() && glob.matches(GuestPaths.withoutSlash(path));
    Comparator<String> preference =
        Comparator.comparing(isAskedFor::test)
            .thenComparingLong(path -> countOtherMounts(path, stored))
            .thenComparing(stored::equals)
            .thenComparingInt(path -> -path.length());
    return paths.stream().max(preference).map(GuestPaths::withoutSlash).orElse(null);
  }

  private long countOtherMounts(String directory, String source) {
    return mounts.stream()
        .map(Mount::alias)
        .filter(each -> each.point().startsWith(directory) && !each.source().equals(source))
        .count();
  }

  /**
   * Whether a later mount may put another file at a path. A mount point stands for what is mounted
   * on it, and an overlay on the root merges directories.
   */
  private boolean isCovered(int mount, String path, boolean isDirectory) {
    for (Mount later : mounts.subList(mount + 1, mounts.size())) {
      String point = later.alias.point();
      if (later.isFollowed
          && path.startsWith(point)
          && !(isDirectory && (point.equals(path) || point.equals("/")))) {
        return true;
      }
    }
    return false;
  }

  private static GuestMounts read(Workspace workspace, DerivedFacts facts, Fingerprint manifest)
      throws IOException {
    StoredImage image = StoredImage.of(workspace.objects(), manifest);
    GuestFileSystems fileSystems = new GuestFileSystems(workspace.store().reader(), image);
    MountedSystem strict = MountedSystem.of(fileSystems.reader(), image, fileSystems, false);
    GuestFileSystems.Root root = fileSystems.systemRoot();
    List<Mount> mounts = new ArrayList<>();
    if (strict != null && root != null) {
      mounts.add(mount(strict.root(), true));
      if (root.overlay() != null) {
        mounts.add(new Mount(root.overlay(), new GuestPaths.Alias("/upper/", "/"), true));
      }
      strict.root().mountsBelow().forEach(each -> mounts.add(mount(each, true)));
      MountedSystem lenient = MountedSystem.of(image, fileSystems, root, Set.of());
      for (MountedPath each : lenient.root().mountsBelow()) {
        if (!mounts.contains(mount(each, true))) {
          mounts.add(mount(each, false));
        }
      }
    }
    if (strict == null || !strict.metDamage()) { // a repair may restore more mounts
      facts.put(manifest, KIND, encode(mounts));
    }
    return new GuestMounts(mounts);
  }

  private static Mount mount(MountedPath at, boolean isFollowed) {
    var alias =
        new GuestPaths.Alias(
            GuestPaths.withSlash(at.path().path()), GuestPaths.withSlash(at.shown()));
    return new Mount(at.fileSystem().partition(), alias, isFollowed);
  }

  private static byte[] encode(List<Mount> mounts) {
    BodyWriter body = new BodyWriter();
    for (Mount each : mounts) {
      body.bytes(each.partition.getBytes(UTF_8))
          .bytes(each.alias.source().getBytes(ISO_8859_1))
          .bytes(each.alias.point().getBytes(ISO_8859_1))
          .u8(each.isFollowed ? 1 : 0);
    }
    return body.toByteArray();
  }

  private static List<Mount> decode(byte[] bytes) throws IOException {
    List<Mount> mounts = new ArrayList<>();
    BodyReader body = new BodyReader(bytes, 0, bytes.length);
    while (body.remaining() > 0) {
      mounts.add(
          new Mount(
              new String(body.bytes(bytes.length), UTF_8),
              new GuestPaths.Alias(
                  new String(body.bytes(bytes.length), ISO_8859_1),
                  new String(body.bytes(bytes.length), ISO_8859_1)),
              body.u8() != 0));
    }
    return mounts;
  }
}
