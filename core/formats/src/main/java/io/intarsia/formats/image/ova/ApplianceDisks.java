package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.SlicedSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingOpener;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.archive.ArchiveFiles;
import io.intarsia.formats.image.mapped.ZeroDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The disks of an appliance, opened one after the other. */
final class ApplianceDisks implements AutoCloseable {
  private final String where;
  private final BackingOpener opener;
  final List<DiskImage> images = new ArrayList<>(); // none for blank disks
  final List<ByteSource> disks = new ArrayList<>();
  final List<Integer> sectorBytes = new ArrayList<>();
  private @Nullable ByteSource firstFile;

  private ApplianceDisks(String where, BackingOpener opener) {
    this.where = where;
    this.opener = opener;
  }

  /** Opens all disks or none. */
  static ApplianceDisks of(String where, BackingOpener opener, IoConsumer<ApplianceDisks> opening)
      throws IOException {
    ApplianceDisks disks = new ApplianceDisks(where, opener);
    try {
      opening.accept(disks);
      return disks;
    } catch (IOException | RuntimeException e) {
      try (disks) {
        throw e;
      }
    }
  }

  /** Opens disks that lie beside their descriptor. */
  void open(OvfDescriptor descriptor, BackingFiles files) throws IOException {
    for (OvfDescriptor.Disk disk : descriptor.disks()) {
      if (disk.isChunked()) {
        throw new UnsupportedException(
            where, "the file " + disk.file() + " is split into parts; join them with 'cat' first");
      }
      add(disk, files);
    }
  }

  /**
   * Opens the disks in an archive; with {@code allowMissing}, returns notes on the missing ones.
   */
  List<String> openAll(OvfDescriptor descriptor, ArchiveFiles files, boolean allowMissing)
      throws IOException {
    List<String> missing = new ArrayList<>();
    for (OvfDescriptor.Disk disk : descriptor.disks()) {
      if (disk.file() == null || !files.parts(disk.file()).isEmpty()) {
        add(disk, files);
      } else if (allowMissing) {
        missing.add("The disk " + disk.file() + " is missing from the archive and was skipped.");
      } else {
        throw new MalformedException(
            where,
            "the disk '"
                + disk.file()
                + "' is missing from the archive; use --skip-manifest to store the remaining disks");
      }
    }
    if (disks.isEmpty()) {
      throw new MalformedException(
          where, "the archive contains none of the disks that its OVF descriptor lists");
    }
    return missing;
  }

  private void add(OvfDescriptor.Disk disk, BackingFiles files) throws IOException {
    if (disk.file() == null) {
      disks.add(new ZeroDisk(where + " > disk", disk.bytes()));
      sectorBytes.add(0);
    } else {
      add(files.open(disk.file()));
    }
  }

  void add(BackingFiles.Backing backing) throws IOException {
    DiskImage image = opener.openOrClose(backing, null);
    images.add(image);
    if (List.of(ApplianceImage.OVA, ApplianceImage.OVF, ApplianceImage.BOX)
        .contains(image.format())) {
      throw new UnsupportedException(
          backing.source().description(), "nested appliances are not supported");
    }
    if (disks.isEmpty() && !ContainerSignatures.isVmdkDescriptor(backing.source())) {
      firstFile = backing.source();
    }
    disks.add(image.disk());
    sectorBytes.add(image.sectorBytes().getFirst());
  }

  /** Where the first disk's file starts in an archive; -1 if it is split or compressed there. */
  long startIn(ByteSource archive) {
    return firstFile == null ? -1 : SlicedSource.startIn(archive, firstFile);
  }

  @Override
  public void close() throws IOException {
    IOException failure = null;
    for (DiskImage image : images) {
      try {
        image.close();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
