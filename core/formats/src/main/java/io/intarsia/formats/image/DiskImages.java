package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.archive.ArchiveFiles;
import io.intarsia.formats.image.archive.ArchiveMember;
import io.intarsia.formats.image.archive.Archives;
import io.intarsia.formats.image.archive.ExtraMembers;
import io.intarsia.formats.image.archive.TarReader;
import io.intarsia.formats.image.archive.ZipReader;
import io.intarsia.formats.image.compressed.Compression;
import io.intarsia.formats.image.compressed.PlainStream;
import io.intarsia.formats.image.ova.ApplianceImage;
import io.intarsia.formats.image.ova.ApplianceSignatures;
import io.intarsia.formats.image.qcow2.Qcow2Image;
import io.intarsia.formats.image.vdi.VdiImage;
import io.intarsia.formats.image.vhd.VhdImage;
import io.intarsia.formats.image.vhdx.VhdxImage;
import io.intarsia.formats.image.vmdk.VmdkImage;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens image files of all supported formats. */
public final class DiskImages {
  /** The names of the formats that are read. */
  public static final List<String> FORMATS =
      List.of(
          RawImage.FORMAT,
          Qcow2Image.FORMAT,
          VmdkImage.FORMAT,
          VdiImage.FORMAT,
          VhdImage.FORMAT,
          VhdxImage.FORMAT,
          ApplianceImage.OVA,
          ApplianceImage.OVF);

  private static final String TAR = "tar";
  private static final String ZIP = "zip";

  /** Limits a backing chain, which is read recursively. */
  private static final int MAX_DEPTH = 100;

  /** Each level of nesting may need its own temporary space. */
  private static final int MAX_NESTED = 8;

  private static final int NESTING_DEPTH = MAX_DEPTH / MAX_NESTED;

  private final ImageOptions options;

  private DiskImages(ImageOptions options) {
    this.options = options;
  }

  /** Opens an image that is not compressed. */
  public static DiskImage open(ByteSource file, @Nullable String format, BackingFiles backing)
      throws IOException {
    return open(file, format, backing, ImageOptions.PLAIN);
  }

  /**
   * Opens an image, which then owns the file and closes it; when opening fails the file stays open.
   * Where the file is compressed or an archive, the image is the one in it.
   *
   * @param format {@code raw} to take any file as the bytes of a disk, the name of a format or of a
   *     compression to insist on it, or null to recognise the format by content
   * @param backing opens what the image names
   * @throws UnsupportedException for a container that is recognised but not read, or a format name
   *     that is none of {@link #FORMATS}
   * @throws io.intarsia.formats.MalformedException for a container that is damaged
   * @throws BackingNotAllowedException when the image needs a file that was not allowed
   */
  public static DiskImage open(
      ByteSource file, @Nullable String format, BackingFiles backing, ImageOptions options)
      throws IOException {
    return new DiskImages(options).open(file, format, backing, 0);
  }

  private DiskImage open(ByteSource file, @Nullable String format, BackingFiles files, int depth)
      throws IOException {
    if (depth > MAX_DEPTH) {
      throw new MalformedException(
          file.description(),
          "the backing chain is too long or has a loop; the limit is "
              + MAX_DEPTH
              + " files (fewer if the image is in an archive)");
    }
    Compression compression = Compression.of(file, format);
    if (compression != null) {
      return decompressed(file, compression, files, depth);
    }
    BackingOpener opener = (below, f) -> open(below.source(), f, below.files(), depth + 1);
    return switch (format == null ? recognise(file) : format) {
      case RawImage.FORMAT -> new RawImage(file);
      case Qcow2Image.FORMAT -> Qcow2Image.open(file, files, opener);
      case VmdkImage.FORMAT -> {
        if (format == null) {
          VmdkImage.requireWhole(file);
        }
        yield VmdkImage.open(file, files, opener);
      }
      case VdiImage.FORMAT -> VdiImage.open(file);
      case VhdImage.FORMAT -> VhdImage.open(file, files, opener);
      case VhdxImage.FORMAT -> VhdxImage.open(file, files, opener);
      case TAR, ZIP -> fromArchive(file, members(file), opener, depth);
      case ApplianceImage.OVA ->
          ApplianceImage.openArchive(file, members(file), opener, options.checksManifests());
      case ApplianceImage.OVF -> ApplianceImage.openDescriptor(file, files, opener);
      case String other ->
          throw new UnsupportedException(
              file.description(),
              format == null
                  ? "the format "
                      + other
                      + " is not supported; use --format raw to store the file unchanged"
                  : "unsupported format '"
                      + other
                      + "'; supported formats: "
                      + String.join(", ", FORMATS));
    };
  }

  private static String recognise(ByteSource file) throws IOException {
    String container = ContainerSignatures.recognise(file);
    if (!container.equals(RawImage.FORMAT)) {
      return container;
    }
    if (TarReader.isTar(file)) {
      return TAR;
    }
    if (ZipReader.isZip(file)) {
      return ZIP;
    }
    if (ApplianceSignatures.isDescriptor(file)) {
      return ApplianceImage.OVF;
    }
    ForeignSignatures.refuse(file);
    return RawImage.FORMAT;
  }

  private DiskImage decompressed(
      ByteSource file, Compression compression, BackingFiles files, int depth) throws IOException {
    checkNesting(file, depth);
    ByteSource plain;
    long ignored;
    try (PlainStream in = compression.open(file)) {
      plain = options.unpacking().unpack(in, file.description());
      ignored = in.ignoredBytes();
    }
    List<String> around =
        ignored == 0 ? List.of() : List.of(ignored + " bytes after the compressed data");
    return unpacked(
        file,
        new BackingFiles.Backing(plain, files),
        () -> new ExtraMembers(List.of(), around),
        depth);
  }

  /** Opens the disk in an archive, or the appliance if it has a descriptor. */
  private DiskImage fromArchive(
      ByteSource file, List<ArchiveMember> members, BackingOpener opener, int depth)
      throws IOException {
    checkNesting(file, depth);
    DiskImage box = ApplianceImage.openBox(file, members, opener, options.checksManifests());
    if (box != null) {
      return box;
    }
    if (ApplianceImage.isAppliance(members)) {
      return ApplianceImage.openArchive(file, members, opener, options.checksManifests());
    }
    ArchiveMember disk = Archives.disk(file.description(), members);
    ArchiveFiles files = ArchiveFiles.around(file.description(), members, disk);
    files.opened().add(disk);
    BackingFiles.Backing inside = new BackingFiles.Backing(disk.open(), files);
    return unpacked(file, inside, () -> ExtraMembers.of(files, Set.of()), depth);
  }

  private static void checkNesting(ByteSource packed, int depth) throws UnsupportedException {
    if (depth + NESTING_DEPTH > MAX_DEPTH) {
      throw new UnsupportedException(
          packed.description(),
          "archives and compressed files can be nested at most "
              + MAX_NESTED
              + " levels deep, or less when used as a backing file; "
              + Archives.UNPACK_IT);
    }
  }

  /** Asks for {@code around} once the image is open, when it is known which members it uses. */
  private DiskImage unpacked(
      ByteSource file, BackingFiles.Backing inside, IoSupplier<ExtraMembers> around, int depth)
      throws IOException {
    BackingOpener opener = (each, f) -> open(each.source(), f, each.files(), depth + NESTING_DEPTH);
    DiskImage image = opener.openOrClose(inside, null);
    try {
      ExtraMembers extras = around.get();
      return new UnpackedImage(image, file, extras.addedTo(image.attachments()), extras.leftOut());
    } catch (IOException | RuntimeException e) {
      try (image) {
        throw e;
      }
    }
  }

  private List<ArchiveMember> members(ByteSource file) throws IOException {
    return ZipReader.isZip(file) ? ZipReader.list(file, options.unpacking()) : TarReader.list(file);
  }
}
