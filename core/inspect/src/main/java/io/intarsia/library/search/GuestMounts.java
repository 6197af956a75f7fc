package io.intarsia.library.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.MountedSystem;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Where the system that boots mounts the file systems of a version; its root comes first. */
record GuestMounts(List<Mount> mounts) {
  static final GuestMounts NONE = new GuestMounts(List.of());

  private static final String KIND = "mounts-3";

  record Mount(String partition, GuestPaths.Alias alias) {
    Mount(String partition, String source, String point) {
      this(partition, new GuestPaths.Alias(source, point));
    }
  }

  /** The mounts are cached, so that a search need not read the manifests of every version. */
  static GuestMounts of(Workspace workspace, DerivedFacts facts, Fingerprint manifest)
      throws IOException {
    byte[] known = facts.find(manifest, KIND);
    if (known != null) {
      return new GuestMounts(decode(known));
    }
    try {
      List<Mount> mounts = read(workspace, manifest);
      facts.put(manifest, KIND, encode(mounts));
      return new GuestMounts(mounts);
    } catch (DamagedException
        | MissingChunkException
        | InvalidObjectException
        | LibraryException e) {
      return NONE; // not cached, because a repair may restore them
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

  private static List<Mount> read(Workspace workspace, Fingerprint manifest) throws IOException {
    StoredImage image = StoredImage.of(workspace.objects(), manifest);
    ChunkReader reader = workspace.store().reader();
    GuestFileSystems fileSystems = new GuestFileSystems(reader, image);
    MountedSystem system = MountedSystem.of(fileSystems.reader(), image, fileSystems, true);
    GuestFileSystems.Root root = fileSystems.systemRoot();
    List<Mount> mounts = new ArrayList<>();
    if (system == null || root == null) {
      return mounts;
    }
    mounts.add(mount(system.root()));
    system.root().mountsBelow().forEach(each -> mounts.add(mount(each)));
    if (root.overlay() != null) {
      mounts.add(new Mount(root.overlay(), "/upper/", "/"));
    }
    return mounts;
  }

  private static Mount mount(MountedPath at) {
    return new Mount(
        at.fileSystem().partition(),
        GuestPaths.withSlash(at.path().path()),
        GuestPaths.withSlash(at.shown()));
  }

  private static byte[] encode(List<Mount> mounts) {
    BodyWriter body = new BodyWriter();
    for (Mount each : mounts) {
      body.bytes(each.partition.getBytes(UTF_8))
          .bytes(each.alias.source().getBytes(ISO_8859_1))
          .bytes(each.alias.point().getBytes(ISO_8859_1));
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
              new String(body.bytes(bytes.length), ISO_8859_1),
              new String(body.bytes(bytes.length), ISO_8859_1)));
    }
    return mounts;
  }
}
