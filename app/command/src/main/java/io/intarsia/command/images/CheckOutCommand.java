package io.intarsia.command.images;

import io.intarsia.bytes.ByteSource;
import io.intarsia.command.ChosenDisk;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.LayerReport;
import io.intarsia.command.report.LayerReport.LayerJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.Formats;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.checkout.Qcow2Options;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.file.WriteFile;
import io.intarsia.library.layers.Layer;
import io.intarsia.library.layers.WriteLayers;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public final class CheckOutCommand extends LibraryCommand {
  private final Argument<ImageReference> image = imageParameter();

  private final Argument<String> file =
      parameter("FILE", "The file or block device to write, or - for standard output (raw only).");

  private final Argument<String> format =
      option(
          described(
                  "--format",
                  "FORMAT",
                  "The output format: raw, qcow2, vmdk, vmdk-stream (streamOptimized), vdi, vhd or"
                      + " vhdx. Default: the format that FILE's extension names, or else raw.")
              .converters(Formats::toWrite)
              .completionCandidates(CheckOutRequest.formats()));
  private final Argument<String> disk =
      diskOption(
          "The disk to write: " + ChosenDisk.FORMS + ".",
          "Default: all disks; if there are several, they are written to FILE.0, FILE.1 and so"
              + " on.");
  private final Argument<CompressOption> compress =
      option(
          "--compress",
          "zlib|zstd",
          CompressOption.class,
          "For qcow2: compress the data with zlib or zstd.");
  private final Argument<ImageReference> backing =
      versionOption(
          "--backing",
          "Write a qcow2 overlay that contains only the differences from this base version.");
  private final Argument<String> backingFile =
      option(
          "--backing-file",
          "PATH",
          "With --backing: the backing file name to record in the overlay, relative to FILE."
              + " Default: the base version's name plus .raw, such as debian@1.raw. Its extension"
              + " gives the backing format, as for FILE.");

  private final Argument<Boolean> layers =
      flag(
          "--layers",
          "Write a qcow2 backing chain that consists of this version and all versions that it was"
              + " derived from. FILE is then a directory, with one NAME@V.qcow2 file per version."
              + " Layers already in the directory are reused.");

  private final Argument<Boolean> original =
      flag(
          "--original",
          "Reproduce the original qcow2, VMDK or other image file byte for byte, not just the disk"
              + " inside it. The version must have been stored with 'checkin --keep-file'.");

  private final Argument<Boolean> noSync =
      flag(
          "--no-sync",
          "Do not wait for FILE to be flushed to disk. After a power failure, FILE may be"
              + " incomplete and must be checked out again.");

  private final Argument<Boolean> yes =
      flag(
          "--yes",
          "Do not ask before replacing a file or device whose data is not stored. Only a terminal"
              + " is asked.");

  public CheckOutCommand(Intarsia program) {
    super(
        program,
        "Write a version to a disk image or block device.",
        "The disk is reproduced bit for bit, and all data is verified as it is read. The output"
            + " file gets its final name only after it has been written completely.");
    withoutOtherStoreWarning();
    examples(
        "intarsia checkout debian debian.raw",
        "intarsia checkout debian@1 debian.qcow2",
        "intarsia checkout debian small.qcow2 --compress zstd",
        "intarsia checkout web@3 web.qcow2 --backing debian@1 --backing-file" + " debian.qcow2",
        "intarsia checkout web@3 images --layers",
        "intarsia checkout web@3 web.qcow2 --original",
        "intarsia checkout debian debian.vmdk --format vmdk-stream",
        "intarsia checkout debian - | ssh host \"cat > /dev/vg0/debian\"");
  }

  @Override
  protected void check() {
    refuseIf(!backingFile.isAbsent() && backing.isAbsent(), "--backing-file requires --backing");
    if (original.get()) {
      checkOriginal();
      return;
    }
    if (layers.get()) {
      checkLayers();
      return;
    }
    String contradiction =
        CheckOutRequest.contradiction(format(), toStandardOutput(), isQcow2Only());
    if (contradiction != null) {
      throw program.wrongUsage(contradiction);
    }
    checkOutput();
  }

  private void checkOutput() {
    refuseIf(
        toStandardOutput() && program.json(),
        "--json cannot be used when the disk is written to standard output; specify a file");
  }

  private void checkOriginal() {
    refuseIf(
        layers.get() || !format.isAbsent() || !disk.isAbsent() || isQcow2Only() || noSync.get(),
        "--original reproduces the file unchanged and cannot be combined with other checkout"
            + " options");
    checkOutput();
  }

  private void checkLayers() {
    refuseIf(
        !backing.isAbsent()
            || !disk.isAbsent()
            || noSync.get()
            || toStandardOutput()
            || !format.orElse("qcow2").equals("qcow2"),
        "--layers writes qcow2 images into a directory and can only be combined with --compress");
  }

  private String format() {
    String implied = original.get() ? null : ImageExtensions.impliedFormat(file.get());
    return format.orElse(implied == null ? "raw" : implied);
  }

  private boolean toStandardOutput() {
    return file.get().equals("-");
  }

  private boolean isQcow2Only() {
    return !compress.isAbsent() || !backing.isAbsent();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return layers.get() ? writeLayers(library) : write(library);
  }

  private int writeLayers(LibraryServices library) throws IOException {
    long start = System.nanoTime();
    List<Layer> written =
        new WriteLayers(library, FileArguments.path(file.get()), compression(), program.progress())
            .write(image.get());
    printReport(
        () ->
            new CheckoutJson(
                written.getLast().virtualBytes(),
                written.stream().mapToLong(Layer::bytes).sum(),
                (System.nanoTime() - start) / 1e9,
                LayerJson.of(written)),
        text -> LayerReport.text(text, written, "written"));
    return ExitStatus.DONE;
  }

  private int write(LibraryServices library) throws IOException {
    ChosenDisk chosen = ChosenDisk.of(library, image.get(), disk.orNull());
    if (!backing.isAbsent()
        && !Objects.equals(
            chosen.number(), ChosenDisk.of(library, backing.get(), disk.orNull()).number())) {
      throw new LibraryException(
          "cannot use --backing: the disks are in a different order, so %s is not the same disk in %s and %s"
              .formatted(disk.get(), backing.get(), image.get()));
    }
    CheckOutRequest request =
        new CheckOutRequest(
            chosen.image(),
            toStandardOutput() ? null : outputFile(file.get()),
            format(),
            chosen.number(),
            true,
            qcow2(),
            noSync.get());
    requireOtherBackingFile(request.file());
    confirmReplacement(library, request);
    CheckOutResult result =
        original.get()
            ? writeOriginal(library, request.file())
            : library.checkOut(request, program.streams().out(), program.progress());
    result.warnings().forEach(program::note);
    printIfJson(() ->
        new CheckoutJson(
            result.virtualBytes(), result.writtenBytes(), result.seconds(), Optional.empty()));
    if (!program.json() && !toStandardOutput()) {
      try (TextOutput text = report()) {
        text.print(image.get() + ": " + Sizes.text(result.virtualBytes()) + " in " + file.get());
        text.line(
            ", "
                + Sizes.text(result.writtenBytes())
                + " of data, "
                + Durations.text(result.seconds()));
      }
    }
    return ExitStatus.DONE;
  }

  private void requireOtherBackingFile(@Nullable Path target) throws IOException {
    if (target != null && !backing.isAbsent()) {
      Path below = target.resolveSibling(backingFile(backing.get()).name());
      FileArguments.requireDistinct(target, below);
      if (below.normalize().equals(target.normalize())) {
        throw new LibraryException("'" + target + "' cannot be its own backing file");
      }
    }
  }

  private void confirmReplacement(LibraryServices library, CheckOutRequest request)
      throws IOException {
    Path target = request.file();
    if (target == null || yes.get() || !program.streams().canAsk()) {
      return;
    }
    VersionDetails version = library.show(request.image());
    int disks = original.get() || !disk.isAbsent() ? 1 : version.disks().size();
    for (Path each : CheckOutRequest.files(target, disks)) {
      if (new ReplacedDisk(library, version.summary().image(), each).mayBeOnlyCopy()
          && !program
              .streams()
              .confirms(each + " holds data that may not be stored. Replace it?")) {
        throw new LibraryException(each + " was not replaced");
      }
    }
  }

  private CheckOutResult writeOriginal(LibraryServices library, @Nullable Path target)
      throws IOException {
    try (ByteSource original = library.openFile(image.get())) {
      return new WriteFile(original, program.progress()).run(target, program.streams().out());
    }
  }

  private @Nullable Qcow2Options qcow2() {
    if (!isQcow2Only()) {
      return null;
    }
    return new Qcow2Options(
        compression(),
        backing.orNull(),
        backing.isAbsent() ? null : backingFile(backing.get()),
        false);
  }

  private Qcow2StreamWriter.Compression compression() {
    return compress.isAbsent() ? Qcow2StreamWriter.Compression.NONE : compress.get().compression;
  }

  private Qcow2StreamWriter.Backing backingFile(ImageReference reference) {
    String name = backingFile.orElse(reference + ".raw");
    String implied = Objects.requireNonNullElse(ImageExtensions.impliedFormat(name), "raw");
    return new Qcow2StreamWriter.Backing(name, implied.equals("vhd") ? "vpc" : implied);
  }

  enum CompressOption {
    zlib(Qcow2StreamWriter.Compression.ZLIB),
    zstd(Qcow2StreamWriter.Compression.ZSTD);

    private final Qcow2StreamWriter.Compression compression;

    CompressOption(Qcow2StreamWriter.Compression compression) {
      this.compression = compression;
    }
  }

  /// @param writtenBytes bytes written, excluding holes
  /// @param layers with `--layers`: the chain, base first
  private record CheckoutJson(
      long virtualBytes, long writtenBytes, double seconds, Optional<List<LayerJson>> layers) {}
}
