package io.intarsia.backup;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import java.io.IOException;
import java.nio.file.Path;

/** Firmware code or UEFI variables in a file. Fedora uses qcow2 for these, and most others raw. */
public final class FlashImage {
  public static final String RAW = "raw";
  public static final String QCOW2 = "qcow2";

  /** The file of a {@code <varstore>}, which only QEMU's {@code uefi-vars} device can read. */
  public static final String JSON = "json";

  private FlashImage() {}

  /** The format in which a VM keeps its UEFI variables. */
  public static String variablesFormat(Xml domain) {
    if (domain.first("os/varstore") != null) {
      return JSON;
    }
    return domain.get("os/nvram", "format").equals(QCOW2) ? QCOW2 : RAW;
  }

  /** The size that the guest sees of an installed file; 0 if it cannot be read. */
  public static long size(Path installed) {
    try (FileSource file = FileSource.open(installed);
        DiskImage image = DiskImages.open(file, null, BackingFiles.none(file.description()))) {
      return image.disk().size();
    } catch (IOException e) {
      return 0;
    }
  }

  /** The contents of an installed file, as the guest sees them. */
  public static byte[] read(Path installed) throws IOException {
    try (FileSource file = FileSource.open(installed);
        DiskImage image = DiskImages.open(file, null, BackingFiles.none(file.description()))) {
      return image.disk().read(0, Math.toIntExact(image.disk().size()));
    }
  }
}
