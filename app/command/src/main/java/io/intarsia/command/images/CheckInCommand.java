package io.intarsia.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.StoreAccess;
import io.intarsia.command.report.BoxVersions;
import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.report.CheckInReport.CheckinJson;
import io.intarsia.command.report.CloudReport;
import io.intarsia.command.report.JobResult;
import io.intarsia.command.report.LayerReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.Formats;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.layers.ReadLayers;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

public class CheckInCommand extends LibraryCommand {
  private static final String FILE_HELP =
      "A disk image file, a block device, an HTTP(S) or NBD URL, or - for standard input.";
  private static final String NAME_HELP =
      "The image name. It may contain letters, digits, '.', '_' and '-'.";

  protected final Argument<String> file;
  protected final Argument<String> name;
  protected final Argument<String> format =
      option(
          described(
                  "--format",
                  "FORMAT",
                  "The format of FILE: raw, qcow2, vmdk, vdi, vhd, vhdx, ova, ovf, gzip, xz, zstd,"
                      + " bzip2 or lzma. Default: detected from the content.")
              .converters(Formats::toRead)
              .completionCandidates(Formats::read));
  private final Argument<ImageReference> derivedFrom =
      versionOption(
          "--derived-from",
          "The version that FILE was derived from. Default: the previous version of NAME.");

  private final Argument<FreeSpaceOption> freeSpace =
      option(
          described(
                  "--free-space",
                  "keep|drop",
                  "Whether to keep or drop the blocks that a file system marks as unused. Dropped"
                      + " blocks read back as zeros.",
                  "Default: keep.")
              .type(FreeSpaceOption.class)
              .defaultValue("keep"));
  private final Argument<List<Junk>> drop =
      options(
          described(
                  "--drop",
                  "WHAT",
                  "Store zeros in place of swap space, page files or hibernation files. WHAT is a"
                      + " comma-separated list of: swap, pagefile, hibernation.",
                  "'intarsia show' lists what was dropped.")
              .splitRegex(",")
              .converters(Converters::drop)
              .completionCandidates(Converters::drops));
  private final Argument<Boolean> noIndex =
      flag("--no-index", "Store the disk as plain blocks; its files cannot be listed or searched.");

  protected final Argument<List<Path>> allowedBacking =
      options(
          described(
                  "--allow-backing",
                  "FILE|DIR",
                  "Allow the disk image to use this backing file, or any backing file in DIR."
                      + " Repeatable. Default: allow none.")
              .auxiliaryTypes(Path.class));

  protected final Argument<ImageReference> backing =
      versionOption(
          "--backing",
          "For a qcow2 overlay: use this stored version instead of the backing file named in"
              + " FILE. Only the overlay is read.");

  protected final Argument<Boolean> layers =
      flag(
          "--layers",
          "Also store any backing files that are not yet in the store. Each backing file becomes an"
              + " image named after that file.");

  private final Argument<Boolean> force =
      flag(
          "--force",
          "Accept a FILE that another program has open for writing. FILE must still be idle: if it"
              + " changes during the check-in, nothing is stored.");

  private final Argument<Boolean> skipManifest =
      flag(
          "--skip-manifest",
          "Accept an OVA or OVF appliance even if files listed in its manifest are modified or"
              + " missing.");

  private final Argument<String> message = messageOption();
  private final Argument<Boolean> keepDefault = keepDefaultFlag();
  private final Argument<Boolean> replace = replaceFlag();

  protected final Argument<Boolean> keepFile =
      flag(
          "--keep-file",
          "Also preserve FILE itself, so that 'checkout --original' can reproduce it byte for"
              + " byte. The disk data is still stored only once.");

  public CheckInCommand(Intarsia program) {
    this(program, true);
  }

  /**
   * @param requiresParameters false if the subclass decides whether FILE and NAME are needed
   */
  protected CheckInCommand(Intarsia program, boolean requiresParameters) {
    super(
        program,
        "Store a disk image as a new version.",
        "FILE becomes the next version of the image NAME. If the default store does not exist yet,"
            + " the first check-in creates it.",
        "The formats qcow2, VMDK, VDI, VHD, VHDX, OVA and OVF are detected automatically;"
            + " anything else is treated as raw. FILE may be compressed with gzip, xz, zstd, bzip2"
            + " or lzma, or packed in a tar or zip archive.");
    file = requiresParameters ? parameter("FILE", FILE_HELP) : optionalParameter("FILE", FILE_HELP);
    name =
        requiresParameters
            ? parameter("NAME", Converters::name, NAME_HELP)
            : optionalParameter("NAME", Converters::name, NAME_HELP);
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
    refuseIf(
        layers.get() && (!backing.isAbsent() || file.orElse("").equals("-")),
        "--layers cannot be used with --backing or standard input");
    refuseIf(
        keepFile.get() && (freeSpace.get() == FreeSpaceOption.drop || !drop.get().isEmpty()),
        "--keep-file preserves every byte, so it cannot be used with --free-space drop or --drop");
    refuseIf(
        BoxVersions.isInvalid(message.orElse("")),
        "invalid box_version in --message: expected a version that starts with a digit and has only"
            + " letters, digits, '.' and '-', such as 2.1.0; Vagrant does not accept '+' or '_'");
  }

  @Override
  protected LibraryServices open() throws IOException {
    StoreAccess stores = program.stores();
    Path key = stores.keyFile();
    Path input = Path.of("/dev/stdin");
    refuseIf(
        key != null
            && file.orElse("").equals("-")
            && Files.exists(input)
            && Files.isSameFile(key, input),
        "standard input cannot supply both the key and the disk; use another --key-file");
    return backing.isAbsent() ? stores.openOrCreate(request()) : super.open();
  }

  private CheckInRequest request() throws IOException {
    CheckInRequest request = requestOfDisks();
    return keepFile.get() ? request.withFileKept() : request;
  }

  protected String imageName() {
    return name.get();
  }

  /** The image file, or null if the data comes from a stream. */
  protected @Nullable Path path() throws IOException {
    return file.get().equals("-") ? null : FileArguments.imageFile(file.get());
  }

  /** The format given by the user, or null to detect it. */
  protected @Nullable String format() {
    return format.orNull();
  }

  protected CheckInResult checkIn(LibraryServices library, CheckInRequest request)
      throws IOException {
    return program.checkIn(library, request);
  }

  private CheckInRequest requestOfDisks() throws IOException {
    return CheckInRequest.builder(imageName())
        .file(path())
        .format(format())
        .derivedFrom(derivedFrom.orNull())
        .freeSpace(freeSpace.get() == FreeSpaceOption.drop ? FreeSpace.DROP : FreeSpace.KEEP)
        .drop(Set.copyOf(drop.get()))
        .index(!noIndex.get())
        .allowedBacking(allowedBacking.get())
        .message(message.orNull())
        .ignoreWriters(force.get())
        .skipManifest(skipManifest.get())
        .backing(backing.orNull())
        .keepDefault(keepDefault.get())
        .release(ReleaseRequest.of(null, replace.get()))
        .build();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    ReadLayers chain = new ReadLayers(library, request(), program.progress());
    CheckInResult stored = layers.get() ? chain.read() : checkIn(library, request());
    CheckInResult result = BoxVersions.noteRepeat(library, stored, message.orElse(""));
    result.warnings().forEach(program::note);
    CloudReport.afterChange(library, result.image(), result.version()).ifPresent(program::hint);
    program.output().reportToJob(JobResult.of(result));
    printReport(
        result.leftOut().isEmpty(),
        () -> CheckinJson.of(result, layers.get() ? chain.layers() : List.of()),
        text -> {
          if (layers.get()) {
            LayerReport.text(text, chain.layers(), "new");
          }
          CheckInReport.text(text, result);
        });
    return ExitStatus.of(result);
  }

  enum FreeSpaceOption {
    keep,
    drop
  }
}
