package io.intarsia.boot.qemu;

import static java.util.function.UnaryOperator.identity;

import io.intarsia.boot.machine.Machine;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.live.VmMarker;
import io.intarsia.nbd.BootedExports;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.LibraryExports;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdServer;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A live image for each disk of a machine, exported over NBD under the disk's number. */
public final class Clones implements AutoCloseable {
  private final List<TemporaryImage> temporary = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final AtomicReference<@Nullable String> problem = new AtomicReference<>();
  private final AtomicReference<@Nullable String> ioError = new AtomicReference<>();
  private final Map<Integer, UnaryOperator<WritableDisk>> patches = new ConcurrentHashMap<>();
  private final List<VmMarker> markers = new CopyOnWriteArrayList<>();
  private final Cleanup cleanup = new Cleanup();
  private final LibraryServices library;
  private final LiveImages images;

  private Clones(LibraryServices library) {
    this.library = library;
    this.images = cleanup.add(new LiveImages(library));
  }

  /** Serves temporary clones, whose names start with {@code purpose}. */
  public static Clones serve(
      LibraryServices library, Machine machine, String purpose, ScratchDirectory scratch)
      throws IOException {
    return serve(library, machine, purpose, null, scratch);
  }

  /** The same, with a size for the boot disk; null keeps its size. */
  public static Clones serve(
      LibraryServices library,
      Machine machine,
      String purpose,
      @Nullable Long bootDiskBytes,
      ScratchDirectory scratch)
      throws IOException {
    Clones result = new Clones(library);
    try {
      result.create(machine, purpose, bootDiskBytes, scratch);
      result.export(scratch);
      return result;
    } catch (IOException | RuntimeException e) {
      result.close();
      throw e;
    }
  }

  /** Serves an existing live image, which is first enlarged unless {@code diskBytes} is null. */
  public static Clones serveExisting(
      LibraryServices library, String name, @Nullable Long diskBytes, ScratchDirectory scratch)
      throws IOException {
    Clones result = new Clones(library);
    try {
      result.open(name, diskBytes);
      result.export(scratch);
      return result;
    } catch (IOException | RuntimeException e) {
      result.close();
      throw e;
    }
  }

  /** The backing version of a live image, from which its hardware and software are detected. */
  public static ImageReference baseOf(LibraryServices library, String name) throws IOException {
    LiveRecord live = library.liveRecords().find(name);
    LiveRecord.Base base = live.base();
    if (base == null || !base.hasVersion()) {
      throw new LibraryException(
          "'" + name + "' was not cloned from a version; run 'intarsia commit' on it first");
    } else if (library.liveRecords().disksOfBase(live) > 1) {
      throw new LibraryException(
          "cannot boot '" + name + "': it is only one of the disks of " + base.name());
    }
    ImageReference version = new ImageReference(base.image(), Math.toIntExact(base.version()));
    try {
      library.show(version);
    } catch (NotFoundException e) {
      throw new LibraryException(
          "%s, which backs '%s', has been removed; run 'intarsia undelete %s' or, if it has changes, 'intarsia commit %s NEW_IMAGE'"
              .formatted(version, name, version, name),
          e);
    }
    return version;
  }

  private void create(
      Machine machine, String purpose, @Nullable Long bootDiskBytes, ScratchDirectory scratch)
      throws IOException {
    String name = machine.image().name();
    String prefix = purpose + "-" + name.substring(0, Math.min(name.length(), 100));
    for (int disk = 0; disk < machine.disks().size(); disk++) {
      String suffix = machine.disks().size() == 1 ? "" : "-d" + disk;
      Long size = disk == machine.bootDisk() ? bootDiskBytes : null;
      TemporaryImage clone =
          cleanup.add(images.createTemporary(prefix + suffix, machine.image(), disk, size));
      temporary.add(clone);
      names.add(clone.name());
      scratch.deleteIfKilled(clone.socket());
    }
  }

  private void open(String name, @Nullable Long diskBytes) throws IOException {
    LiveImage image = images.find(name);
    if (image.running()) {
      throw new LibraryException(
          "'%s' is already running; open a shell in it with 'intarsia shell %s'"
              .formatted(name, name));
    }
    if (diskBytes != null && diskBytes != image.virtualBytes()) {
      images.resize(name, diskBytes);
    }
    cleanup.add(images.open(name));
    names.add(name);
  }

  private void export(ScratchDirectory scratch) throws IOException {
    Exports disks =
        prefetched(new LibraryExports(library, images, List.of(), false, Exports.Admission.ALL));
    Exports exports =
        new Exports() {
          @Override
          public DiskServers diskServers() {
            return library.diskServers();
          }

          @Override
          public List<String> names() {
            return List.of();
          }

          @Override
          public ByteSource open(String number) throws IOException {
            int disk = Integer.parseInt(number);
            WritableDisk clone = (WritableDisk) disks.open("live/" + names.get(disk));
            return patches.getOrDefault(disk, identity()).apply(clone);
          }
        };
    ServerSocketChannel listener =
        cleanup.add(ListenAddress.ofSocket(scratch.resolve(QemuCommand.DISKS)).bind());
    cleanup.add(NbdServer.start(listener, exports, null, this::failed));
  }

  /** A cluster would download more than the guest reads. */
  private Exports prefetched(Exports exports) throws IOException {
    LocalServices local = library.local();
    return local != null && !local.boots().isRemote()
        ? cleanup.add(new BootedExports(exports, local.boots(), images))
        : exports;
  }

  private void failed(String line) {
    String text = line.replaceFirst("^(\\d+): ", "disk d$1: ");
    problem.compareAndSet(null, text);
    if (Stream.of(Errno.ENOSPC, Errno.EDQUOT, Errno.EFBIG).noneMatch(e -> e.isDescribedBy(line))) {
      ioError.compareAndSet(null, text);
    }
  }

  public ByteSource openDisk(int disk) throws IOException {
    return images.open(names.get(disk));
  }

  /** Serves a disk as a {@link PatchedDisk}. Must be called before QEMU starts. */
  public void patch(int disk, long offset, byte[] bytes) {
    AtomicBoolean overwritten = new AtomicBoolean();
    patches.put(disk, original -> new PatchedDisk(original, offset, bytes, overwritten));
  }

  /** The first error of any disk, such as damage or a full store; null if there was none. */
  public @Nullable String problem() {
    return problem.get();
  }

  /** The first error that reached the guest. A full store does not: QEMU pauses and retries. */
  public @Nullable String ioError() {
    return ioError.get();
  }

  public List<String> names() {
    return List.copyOf(names);
  }

  /** Lets other processes find the VM by the name of any of its live images. */
  public void markRunning(ScratchDirectory scratch) throws IOException {
    for (String name : names) {
      markers.add(cleanup.add(VmMarker.create(library, name, scratch.path())));
    }
  }

  /** Sets the state that listings show. For any thread. */
  public void setState(VmMarker.State state) {
    markers.forEach(marker -> marker.setState(state));
  }

  /** Makes the live images permanent. */
  public void keep() throws IOException {
    for (TemporaryImage clone : temporary) {
      clone.keep();
    }
  }

  @Override
  public void close() throws IOException {
    cleanup.close();
  }
}
