package io.intarsia.library.stable;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.image.archive.TarFile;
import io.intarsia.formats.image.ova.VagrantBox;
import io.intarsia.formats.image.qcow2.Qcow2File;
import io.intarsia.library.checkin.AttachmentBytes;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.view.Digester;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a version as a file whose bytes depend only on its content and on {@link #LAYOUT}: see
 * docs/internals/formats/stable.md. Callers check permissions when they look up its ID.
 * Thread-safe.
 */
public final class StableFiles {
  public static final int LAYOUT = 1;

  /** The last two kinds belong to the whole version, and take 0 as the disk number. */
  public enum Kind {
    QCOW2,
    RAW,
    CONTAINER_DISK,
    ORIGINAL,
    BOX
  }

  public record Digest(long bytes, String sha256) {}

  private final Workspaces workspaces;
  private final DiskSession session;
  private final CachedValues values;
  private final RecentlyUsed<String, Qcow2File> plans =
      new RecentlyUsed<>(16 << 20, Qcow2File::memoryBytes);

  public StableFiles(Workspaces workspaces, DiskSession session) {
    this.workspaces = workspaces;
    this.session = session;
    this.values = new CachedValues(new ServiceFiles(workspaces));
  }

  /** Opens a file. The first use of a disk as qcow2 reads all its data. */
  public ByteSource open(String id, Kind kind, int disk) throws IOException {
    List<ByteSource> disks = new ArrayList<>();
    try {
      workspaces.run(session::linger);
      ByteSource file = DiskCopy.of(compose(id, kind, disk, disks));
      return new ForwardingSource(file) {
        @Override
        public void read(long offset, byte[] target, int at, int length) throws IOException {
          file.read(offset, target, at, length);
        }

        @Override
        public void close() throws IOException {
          closeAll(disks);
        }
      };
    } catch (IOException | RuntimeException | Error e) {
      closeAll(disks);
      throw e;
    }
  }

  private static void closeAll(List<ByteSource> disks) throws IOException {
    for (ByteSource disk : disks) {
      disk.close();
    }
  }

  private ByteSource compose(String id, Kind kind, int disk, List<ByteSource> opened)
      throws IOException {
    TarFile tar = new TarFile();
    if (kind == Kind.CONTAINER_DISK) {
      tar.add("disk/", 0555, 107, new MemorySource("disk/", new byte[0]));
      tar.add("disk/disk.img", 0444, 107, compose(id, Kind.QCOW2, disk, opened));
      return tar.finish();
    }
    if (kind == Kind.BOX) {
      VagrantBox box = box(id);
      if (box == null) {
        throw new NotFoundException("this version is not a Vagrant box");
      } else if (box.isKeptWhole()) {
        return compose(id, Kind.ORIGINAL, 0, opened);
      }
      for (var file : box.files()) {
        tar.add(file.name().replace('%', '/'), 0644, 0, new MemorySource("file", file.bytes()));
      }
      for (int i = 0; i < box.disks().size(); i++) {
        tar.add(box.disks().get(i), 0644, 0, compose(id, Kind.QCOW2, i, opened));
      }
      return tar.finish();
    }
    int number = kind == Kind.ORIGINAL ? OpenDisk.ORIGINAL_FILE : disk;
    ByteSource raw = workspaces.call(workspace -> OpenDisk.open(workspace, session, id, number));
    opened.add(raw);
    String key = key(id, kind, disk) + "-clusters";
    boolean isQcow2 = kind == Kind.QCOW2;
    return isQcow2 ? plans.get(key, () -> DataClusters.plan(values, key, raw)).over(raw) : raw;
  }

  /** Null unless the version is a Vagrant box. */
  public @Nullable VagrantBox box(String id) throws IOException {
    var image = workspaces.call(each -> StoredImage.of(each.objects(), Fingerprint.parse(id)));
    VagrantBox box = VagrantBox.of(workspaces.call(each -> AttachmentBytes.of(each, image)));
    var manifest =
        workspaces.call(each -> ImageManifest.get(each.objects(), Fingerprint.parse(id)));
    return box != null && box.isKeptWhole() && manifest.file() == null ? null : box;
  }

  /** Computes all digests of a version. A disk's passes run together and share the frame cache. */
  public void digestAll(String id, int disks, Progress progress) throws IOException {
    try (var passes = new OrderedWork<Digest>("checksums", 3, 3, _ -> {})) {
      passes.submit(() -> digest(id, Kind.CONTAINER_DISK, 0, Progress.none()));
      if (box(id) != null) {
        passes.submit(() -> digest(id, Kind.BOX, 0, Progress.none()));
      }
      for (int disk : IntStream.range(0, disks).toArray()) {
        passes.submit(() -> digest(id, Kind.QCOW2, disk, Progress.none()));
        digest(id, Kind.RAW, disk, progress); // usually the longest pass, since it hashes holes
      }
      passes.drain();
    }
  }

  /** Reads the whole file the first time; concurrent callers share that pass. */
  public Digest digest(String id, Kind kind, int disk, Progress progress) throws IOException {
    return parse(values.get(key(id, kind, disk), () -> hash(open(id, kind, disk), progress)));
  }

  private static String hash(ByteSource file, Progress progress) throws IOException {
    try (file) {
      progress.begin("computing checksums", file.size());
      byte[] sha256 = Digester.sha256(file, progress);
      progress.end();
      return HexFormat.of().formatHex(sha256) + " " + file.size();
    }
  }

  /** The digest if it has been computed. */
  public @Nullable Digest known(String id, Kind kind, int disk) throws IOException {
    String value = values.known(key(id, kind, disk));
    return value == null ? null : parse(value);
  }

  private static Digest parse(String value) {
    return new Digest(Long.parseLong(value.substring(65)), value.substring(0, 64));
  }

  private static String key(String id, Kind kind, int disk) {
    return id + "-" + LAYOUT + "-d" + disk + "-" + kind.name().replace('_', '-');
  }
}
