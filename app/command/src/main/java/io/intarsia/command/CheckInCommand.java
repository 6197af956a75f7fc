package io.intarsia.command;

import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.report.LayerReport;
import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.Formats;
import io.intarsia.command.terminal.HostFiles;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.defaults.DefaultVersion;
import io.intarsia.library.layers.Layer;
import io.intarsia.library.layers.ReadLayers;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code intarsia checkin}. */
public class CheckInCommand extends LibraryCommand {
  protected final Word<String> file =
      parameter("FILE", "An image file or block device; - is standard input.");

  private final Word<String> name =
      parameter("NAME", Arguments::name, "The image's name: letters, digits, '.', '_', '-'.");
  protected final Word<String> format =
      option(
          described(
                  "--format",
                  "FORMAT",
                  "Take FILE as raw, qcow2, vmdk, vdi, vhd, vhdx, ova, ovf, gzip, xz, zstd, bzip2"
                      + " or lzma instead of looking at its content.")
              .converters(Formats::toRead)
              .completionCandidates(Formats::read));
  private final Word<ImageReference> derivedFrom =
      option(
          "--derived-from",
          "NAME[@V]",
          Arguments::image,
          "The version that this one was made from; else the version before it.");

  private final Word<FreeSpaceOption> freeSpace =
      option(
          described(
                  "--free-space",
                  "keep|drop",
                  "keep: every byte comes back (default).",
                  "drop: blocks that a file system says are unused come back as zeros.")
              .type(FreeSpaceOption.class)
              .defaultValue("keep"));
  private final Word<List<Junk>> drop =
      options(
          described(
                  "--drop",
                  "WHAT",
                  "What comes back as zeros: swap, pagefile, hibernation, or several with commas.",
                  "What was left out stands in 'intarsia show'.")
              .splitRegex(",")
              .converters(Arguments::drop)
              .completionCandidates(Arguments::drops));
  private final Word<Boolean> noIndex =
      flag("--no-index", "Look for no file systems; everything is stored as blocks.");

  private final Word<List<Path>> allowedBacking =
      options(
          described(
                  "--allow-backing",
                  "FILE|DIR",
                  "A backing file that the image may read, or a folder of such; once for each.")
              .auxiliaryTypes(Path.class));

  protected final Word<ImageReference> backing =
      option(
          "--backing",
          "NAME[@V]",
          Arguments::image,
          "The stored version on whose disk a qcow2 FILE stands, in place of the backing file that"
              + " FILE names. Only what FILE holds is read.");

  protected final Word<Boolean> layers =
      flag(
          "--layers",
          "Store each backing file of FILE as a version, too, unless it is there already. Images"
              + " without a version get the names of their files.");

  private final Word<Boolean> force =
      flag(
          "--force",
          "Read FILE although it seems to be open for writing; if it changes meanwhile, nothing is"
              + " stored.");

  private final Word<Boolean> skipManifest =
      flag(
          "--skip-manifest", "Take an appliance although files of it were changed or are missing.");

  private final Word<String> message = option("--message", "M", "A note to keep with the version.");
  private final Word<Boolean> keepDefault = keepDefaultFlag();

  protected final Word<Boolean> keepFile =
      flag(
          "--keep-file",
          "Keep FILE itself, too: 'intarsia checkout --original' gives it back byte for byte. What"
              + " it has of the disk is stored once.");

  protected CheckInCommand(Intarsia program) {
    super(
        program,
        "checkin",
        "Stores a disk image as the next version of NAME.",
        "qcow2, VMDK, VDI, VHD, VHDX, OVA and OVF are recognised by content; all else is raw.",
        "Any of them may be compressed with gzip, xz, zstd, bzip2 or lzma, or be in a tar or zip"
            + " archive.",
        "The first check-in creates the default store.");
    examples(
        "intarsia checkin debian.qcow2 debian",
        "intarsia checkin web.raw web --derived-from debian@2 --message \"with nginx\"",
        "zstd -dc disk.raw.zst | intarsia checkin - disk",
        "intarsia checkin /dev/vg0/vm7 vm7 --free-space drop",
        "intarsia checkin appliance.qcow2 appliance --keep-file",
        "intarsia checkin overlay.qcow2 vm8 --allow-backing base.qcow2",
        "intarsia checkin overlay.qcow2 vm8 --backing debian@2",
        "intarsia checkin images/web.qcow2 web --layers --allow-backing images");
  }

  @Override
  protected void check() {
    if (layers.get() && (!backing.isAbsent() || file.get().equals("-"))) {
      throw program.wrongUsage("--layers takes a file, and finds the versions below it by itself");
    }
    if (keepFile.get() && (freeSpace.get() == FreeSpaceOption.drop || !drop.get().isEmpty())) {
      throw program.wrongUsage("--keep-file keeps all bytes; --free-space drop and --drop do not");
    }
  }

  @Override
  protected Library open() throws IOException {
    return backing.isAbsent() ? program.openOrCreate(request()) : super.open();
  }

  private CheckInRequest request() throws IOException {
    CheckInRequest request = requestOfDisks();
    return keepFile.get() ? request.withFileKept() : request;
  }

  /** The image file; null where the bytes come from elsewhere. */
  protected @Nullable Path path() throws IOException {
    return file.get().equals("-") ? null : HostFiles.imageFile(file.get());
  }

  /** The container that is given; null where the content tells. */
  protected @Nullable String format() {
    return format.orNull();
  }

  /** Checks in what FILE names. */
  protected CheckInResult checkIn(Library library, CheckInRequest request) throws IOException {
    return program.checkIn(library, request);
  }

  private CheckInRequest requestOfDisks() throws IOException {
    return new CheckInRequest(
        path(),
        name.get(),
        format(),
        derivedFrom.orNull(),
        freeSpace.get() == FreeSpaceOption.drop ? FreeSpace.DROP : FreeSpace.KEEP,
        Set.copyOf(drop.get()),
        !noIndex.get(),
        allowedBacking.get(),
        message.orNull(),
        force.get(),
        skipManifest.get(),
        backing.orNull(),
        keepDefault.get());
  }

  @Override
  protected int run(Library library) throws IOException {
    ReadLayers chain = new ReadLayers(library, request(), program.progress());
    CheckInResult result = layers.get() ? chain.read() : checkIn(library, request());
    result.notes().forEach(program::note);
    List<ImageReference> made = new ArrayList<>();
    made.add(new ImageReference(result.image(), result.version()));
    for (Layer layer : chain.layers()) {
      if (!layer.wasThere()) {
        made.add(ImageReference.parse(layer.version()));
      }
    }
    new DefaultVersion(library).after(made).forEach(program::note);
    if (program.json()) {
      try (JsonOutput json = json()) {
        CheckInReport.json(json, result, layers.get() ? chain.layers() : List.of());
      }
    } else {
      try (TextOutput text = report(result.leftOut().isEmpty())) {
        if (layers.get()) {
          LayerReport.text(text, chain.layers(), "new");
        }
        CheckInReport.text(text, result);
      }
    }
    return ExitStatus.DONE;
  }

  /** The option's words. */
  enum FreeSpaceOption {
    keep,
    drop
  }
}
