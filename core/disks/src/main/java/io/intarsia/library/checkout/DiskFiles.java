package io.intarsia.library.checkout;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.MapDifference;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Writes disks to the local files of a request, in the requested format. */
final class DiskFiles {
  private final CheckOutRequest request;
  private final Progress progress;
  private final long startNanos = System.nanoTime();

  DiskFiles(CheckOutRequest request, Progress progress) {
    this.request = request;
    this.progress = progress;
  }

  /** Writes a version, as overlays if {@code backing} is given; to {@code out} without a file. */
  CheckOutResult write(
      String name,
      List<? extends OutgoingDisk> disks,
      @Nullable VersionDisks backing,
      OutputStream out)
      throws IOException {
    List<Path> files = files(name, disks.size());
    if (backing != null) {
      requireBacking(disks, backing);
    }
    long size = 0;
    long written = 0;
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < disks.size(); i++) {
      OutgoingDisk disk = disks.get(i);
      GuestSectors sectors = disk.sectors();
      Path file = files.isEmpty() ? null : files.get(i);
      String what = "checking out " + name + (disks.size() > 1 ? " d" + disk.number() : "");
      LongConsumer begin = bytes -> progress.begin(what, bytes);
      if (file == null) {
        begin.accept(disk.size());
        disk.stream(out);
        written += disk.size();
      } else {
        try {
          written += write(disk, file, sectors.bytes(), backing, begin);
        } catch (IOException e) {
          throw UnwritableException.ofWriting(file.toString(), e);
        }
      }
      size += disk.size();
      warnings.addAll(warnings(disk.size(), sectors, file));
    }
    return new CheckOutResult(size, written, (System.nanoTime() - startNanos) / 1e9, warnings);
  }

  /** The output file of each disk; empty for standard output. */
  private List<Path> files(String name, int disks) throws IOException {
    Path file = request.file();
    if (disks == 1) {
      return file == null ? List.of() : List.of(file);
    }
    if (file == null || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new LibraryException(
          name
              + " has "
              + disks
              + " disks, but this output can hold only one; choose a disk with --disk");
    }
    List<Path> files = CheckOutRequest.files(file, disks);
    for (Path each : files) {
      OutputGuard.requireUnused(each); // before the first file is replaced
    }
    return files;
  }

  private List<String> warnings(long size, GuestSectors sectors, @Nullable Path file)
      throws IOException {
    ContainerFormat format = ContainerFormat.of(request.format());
    long padded = format.paddedSize(size, sectors.bytes());
    List<String> warnings = new ArrayList<>();
    if (padded != size) {
      warnings.add(
          "the disk was padded from " + size + " to " + padded + " bytes to fit the format");
    }
    String lost = file != null && isDevice(file) ? sectors.lostOn(file) : sectors.lostIn(format);
    if (lost != null) {
      warnings.add(lost);
    }
    return warnings;
  }

  private void requireBacking(List<? extends OutgoingDisk> disks, VersionDisks backing)
      throws LibraryException {
    for (OutgoingDisk disk : disks) {
      if (disk.number() >= backing.count()) {
        throw new LibraryException(
            "cannot use --backing: "
                + backing.name()
                + " has no disk d"
                + disk.number()
                + " (it has "
                + backing.count()
                + ", numbered from d0); choose another disk with --disk");
      }
    }
  }

  /**
   * The backing file name to record. For a multi-disk version, it is the name that a check-out of
   * all disks would use.
   */
  private Qcow2StreamWriter.Backing backingFile(
      Qcow2StreamWriter.Backing named, VersionDisks backing, int number) {
    return request.disk() != null || backing.count() == 1
        ? named
        : new Qcow2StreamWriter.Backing(named.name() + "." + number, named.format());
  }

  private long write(
      OutgoingDisk disk,
      Path file,
      int sectorBytes,
      @Nullable VersionDisks backing,
      LongConsumer begin)
      throws IOException {
    Qcow2Options qcow2 = request.qcow2();
    if (qcow2 != null
        && (backing != null || qcow2.compression() != Qcow2StreamWriter.Compression.NONE)) {
      return writeQcow2(disk, file, qcow2, backing, begin);
    }
    if (ContainerFormat.of(request.format()) == ContainerFormat.VMDK_STREAM) {
      requireWritable(file);
      try (ByteSource view = disk.open()) {
        return VmdkStream.write(view, target(file), sectorBytes, begin, progress);
      }
    }
    try (DiskSink sink = sink(disk, file, sectorBytes)) {
      long written = disk.copy(sink, begin);
      sink.finish();
      return written;
    }
  }

  private long writeQcow2(
      OutgoingDisk stored,
      Path file,
      Qcow2Options options,
      @Nullable VersionDisks backing,
      LongConsumer begin)
      throws IOException {
    requireWritable(file);
    Qcow2StreamWriter.Backing named = options.backingFile();
    BlockMap map = stored.map();
    BlockMap backingMap = backing == null ? null : backing.map(stored.number());
    Qcow2StreamWriter.Backing backingFile =
        backing == null || named == null ? null : backingFile(named, backing, stored.number());
    ChunkReader chunks = stored.chunks();
    if (chunks != null
        && map != null
        && backingMap != null
        && options.compression() == Qcow2StreamWriter.Compression.NONE) {
      try (NewFile output = NewFile.create(target(file))) {
        long written =
            new Qcow2Overlay(chunks, map, backingMap, request, backingFile, output, progress)
                .write(begin);
        output.keep();
        return written;
      }
    }
    try (ByteSource disk = backingMap == null ? stored.open() : stored.openForParts();
        ByteSource backingDisk = backing == null ? null : backing.open(stored.number())) {
      return Qcow2Stream.write(
          disk,
          backingDisk,
          map == null || backingMap == null ? null : new MapDifference(map, backingMap),
          options.compression(),
          backingFile,
          target(file),
          begin,
          progress);
    }
  }

  private DiskSink sink(OutgoingDisk disk, Path file, int sectorBytes) throws IOException {
    requireWritable(file);
    ContainerFormat format = ContainerFormat.of(request.format());
    if (format != ContainerFormat.RAW) {
      return ContainerSink.create(format, target(file), disk, sectorBytes);
    }
    return isDevice(file)
        ? new BlockDeviceSink(file, disk.size())
        : new RawFileSink(target(file), disk.size());
  }

  private NewFile.Target target(Path file) {
    return new NewFile.Target(file, !request.skipSync());
  }

  private static boolean isDevice(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file);
  }

  private void requireWritable(Path file) throws LibraryException {
    if (Files.isDirectory(file)) {
      throw new LibraryException("'" + file + "' is a directory; specify the image file to write");
    }
    if (isDevice(file) && !request.format().equals("raw")) {
      throw new LibraryException(
          "'"
              + file
              + "' is not a regular file, so only raw images can be written to it; use --format"
              + " raw");
    }
    Path parent = file.toAbsolutePath().getParent();
    if (parent == null || !Files.isDirectory(parent, new LinkOption[0])) {
      throw new LibraryException("the parent directory of '" + file + "' does not exist");
    }
  }
}
