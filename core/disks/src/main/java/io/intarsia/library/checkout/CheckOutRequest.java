package io.intarsia.library.checkout;

import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The source, destination and options of a check-out.
 *
 * @param file the target file or block device; null for standard output (raw only)
 * @param format {@code raw}, {@code qcow2}, {@code vmdk}, {@code vmdk-stream} (streamOptimized),
 *     {@code vdi}, {@code vhd} or {@code vhdx}
 * @param disk the disk number, starting at 0; null for all disks, which are written to {@code
 *     file.0}, {@code file.1} and so on if there are several
 * @param verify whether to verify each chunk's fingerprint in addition to the frame checksums
 * @param qcow2 options for the {@code qcow2} format; null for no compression and no backing file
 * @param skipSync whether to rename the file into place without syncing it, so that a power failure
 *     may leave it incomplete. Block devices are always synced
 */
public record CheckOutRequest(
    ImageReference image,
    @Nullable Path file,
    String format,
    @Nullable Integer disk,
    boolean verify,
    @Nullable Qcow2Options qcow2,
    boolean skipSync) {

  /** Returns a builder with default options: all disks, as raw data, to standard output. */
  public static Builder builder(ImageReference image) {
    return new Builder(image);
  }

  /** Returns a builder that starts with the values of this request. */
  public Builder toBuilder() {
    return builder(image)
        .file(file)
        .format(format)
        .disk(disk)
        .verify(verify)
        .qcow2(qcow2)
        .skipSync(skipSync);
  }

  /** The files to which so many disks are written. */
  public static List<Path> files(Path file, int disks) {
    return disks == 1
        ? List.of(file)
        : IntStream.range(0, disks)
            .mapToObj(i -> file.resolveSibling(file.getFileName() + "." + i))
            .toList();
  }

  /** The supported output formats. */
  public static List<String> formats() {
    return ContainerFormat.names();
  }

  /**
   * Returns an error message if the options are incompatible, otherwise null.
   *
   * @param format one of {@link #formats}
   * @param streams whether the output is standard output
   * @param asQcow2 whether options specific to {@code qcow2} are set
   */
  public static @Nullable String contradiction(String format, boolean streams, boolean asQcow2) {
    if (asQcow2 && !format.equals("qcow2")) {
      return "--compress and --backing apply only to qcow2 images; add --format qcow2";
    }
    if (streams && !format.equals("raw")) {
      return "only raw images can be written to standard output; specify an output file for "
          + format;
    }
    return null;
  }

  /** Builds a request. Each method sets the component of the same name. Not thread-safe. */
  public static final class Builder {
    private final ImageReference image;
    private @Nullable Path file;
    private String format = "raw";
    private @Nullable Integer disk;
    private boolean verify;
    private @Nullable Qcow2Options qcow2;
    private boolean skipSync;

    private Builder(ImageReference image) {
      this.image = image;
    }

    public Builder file(@Nullable Path file) {
      this.file = file;
      return this;
    }

    public Builder format(String format) {
      this.format = format;
      return this;
    }

    public Builder disk(@Nullable Integer disk) {
      this.disk = disk;
      return this;
    }

    public Builder verify(boolean verify) {
      this.verify = verify;
      return this;
    }

    public Builder qcow2(@Nullable Qcow2Options qcow2) {
      this.qcow2 = qcow2;
      return this;
    }

    public Builder skipSync(boolean skipSync) {
      this.skipSync = skipSync;
      return this;
    }

    public CheckOutRequest build() {
      return new CheckOutRequest(image, file, format, disk, verify, qcow2, skipSync);
    }
  }
}
