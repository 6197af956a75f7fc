package io.intarsia.library.stable;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.catalog.Version;
import io.intarsia.formats.image.archive.TarFile;
import io.intarsia.formats.image.ova.VagrantBox;
import io.intarsia.formats.image.qcow2.Qcow2File;
import io.intarsia.library.checkin.AttachmentBytes;
import io.intarsia.library.checkin.plan.FreeData;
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
 * Reads a version as a file whose bytes depend only on its content, its zeroed ranges and {@link
 * #LAYOUT}: see docs/internals/formats/stable.md. Callers check permissions when they look up its
 * ID. Thread-safe.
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
  private final RecentlyUsed<String, Qcow2File> plans;
  private final ZeroedFiles zeroedFiles;

  /** Null if the files are exact. */
  private final @Nullable Version zeroed;

  private final boolean mayReadAll;

  /** The exact files of all versions. */
  public StableFiles(Workspaces workspaces, DiskSession session) {
    this.workspaces = workspaces;
    this.session = session;
    this.values = new CachedValues(new ServiceFiles(workspaces));
    this.plans = new RecentlyUsed<>(16 << 20, Qcow2File::memoryBytes);
    this.zeroedFiles = new ZeroedFiles(workspaces, session);
    this.zeroed = null;
    this.mayReadAll = true;
  }

  private StableFiles(StableFiles exact, Version zeroed, boolean mayReadAll) {
    this.workspaces = exact.workspaces;
    this.session = exact.session;
    this.values = exact.values;
    this.plans = exact.plans;
    this.zeroedFiles = exact.zeroedFiles;
    this.zeroed = zeroed;
    this.mayReadAll = mayReadAll;
  }

  /**
   * The files of one version, with zeros in its free blocks. Their first use finds and records
   * those blocks, and so needs a writable store.
   *
   * @param mayReadAll whether the client may check out the version, and so may have its kept file
   */
  public StableFiles zeroing(Version version, boolean mayReadAll) {
    return new StableFiles(this, version, mayReadAll);
  }

  /** Whether a kept file must not be served, because it would reveal what is zeroed. */
  public boolean withholdsOriginal() throws IOException {
    return !mayReadAll && !variant().isEmpty();
  }

  /** Describes the places of a version in which even zeroed files may have deleted data. */
  public List<String> unzeroed(Version version) throws IOException {
    return zeroedFiles.examine(version, FreeData::missed);
  }

  /** Identifies the zeroed ranges; empty if the files are the same as the exact ones. */
  public String variant() throws IOException {
    return zeroed == null ? "" : zeroedFiles.get(zeroed).suffix();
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

  static void closeAll(List<ByteSource> disks) throws IOException {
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
    if (kind == Kind.ORIGINAL && withholdsOriginal()) {
      throw new NotFoundException("the original file contains deleted data");
    }
    int number = kind == Kind.ORIGINAL ? OpenDisk.ORIGINAL_FILE : disk;
    ByteSource exact = workspaces.call(workspace -> OpenDisk.open(workspace, session, id, number));
    opened.add(exact);
    if (kind == Kind.ORIGINAL) {
      return exact;
    }
    ByteSource raw = zeroed == null ? exact : zeroedFiles.get(zeroed).data().hiddenIn(exact, disk);
    String key = key(id, kind, disk, variant()) + "-clusters";
    boolean isQcow2 = kind == Kind.QCOW2;
    return isQcow2 ? plans.get(key, () -> DataClusters.plan(values, key, raw)).over(raw) : raw;
  }

  /** Null unless the version can be served as a Vagrant box. */
  public @Nullable VagrantBox box(String id) throws IOException {
    var image = workspaces.call(each -> StoredImage.of(each.objects(), Fingerprint.parse(id)));
    VagrantBox box = VagrantBox.of(workspaces.call(each -> AttachmentBytes.of(each, image)));
    var manifest =
        workspaces.call(each -> ImageManifest.get(each.objects(), Fingerprint.parse(id)));
    return box != null && box.isKeptWhole() && (manifest.file() == null || withholdsOriginal())
        ? null
        : box;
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
    String key = key(id, kind, disk, variant());
    return parse(values.get(key, () -> hash(open(id, kind, disk), progress)));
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
    if (zeroed != null && zeroedFiles.known(zeroed) == null) {
      return null;
    }
    String value = values.known(key(id, kind, disk, variant()));
    return value == null ? null : parse(value);
  }

  private static Digest parse(String value) {
    return new Digest(Long.parseLong(value.substring(65)), value.substring(0, 64));
  }

  private static String key(String id, Kind kind, int disk, String variant) {
    return id + "-" + LAYOUT + variant + "-d" + disk + "-" + kind.name().replace('_', '-');
  }
}
