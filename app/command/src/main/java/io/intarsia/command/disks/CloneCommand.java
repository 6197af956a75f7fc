package io.intarsia.command.disks;

import io.intarsia.command.ChosenDisk;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.vms.LiveCommand.LiveJson;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveService.CloneRequest;
import io.intarsia.live.LiveService.Durability;
import io.intarsia.live.LiveService.EmptyRequest;
import java.io.IOException;
import java.util.Locale;

public class CloneCommand extends LibraryCommand {
  protected final Argument<String> image =
      parameter("NAME[@V]", "The version to clone. Omit it if you use --empty.");
  protected final Argument<String> live =
      optionalParameter(
          "LIVE",
          "The name of the new live image. If you use 'intarsia mount --live', you can instead give"
              + " a path inside that mount, and the clone appears there as a file.");
  private final Argument<Boolean> empty =
      flag("--empty", "Create an empty disk instead of cloning a version. Requires --size.");
  protected final Argument<Long> size =
      option(
          "--size",
          "SIZE",
          Sizes::parseLong,
          "The disk size, such as 20GiB. A clone can be larger than the version, but not"
              + " smaller. Default: the size of the version.");
  protected final Argument<String> disk =
      diskOption("The disk to clone if the version has several: " + ChosenDisk.FORMS + ".");

  protected final Argument<String> durability =
      option(
          "--durability",
          "cluster|local",
          text -> text,
          "Where a cluster keeps flushed writes: cluster or local. 'local' is faster, but the loss"
              + " of the host costs the writes since the last commit. Default: cluster.");

  public CloneCommand(Intarsia program) {
    super(
        program,
        "Create a writable live image from a version.",
        "No data is copied. Use 'intarsia nbd' to serve the live image to a VM, and 'intarsia"
            + " commit' to store the live image as a new version.");
    synopsis("NAME[@V] LIVE");
    examples(
        "intarsia clone debian vm1",
        "intarsia clone debian@2 vm2 --size 20GiB",
        "intarsia clone --empty --size 20GiB vm3");
  }

  /** The name of the new live image. With --empty, it is the only parameter. */
  private String name() {
    return empty.get() ? image.get() : live.get();
  }

  @Override
  protected void check() throws LibraryException {
    refuseIf(empty.get() && !live.isAbsent(), "--empty takes only the name of the new live image");
    refuseIf(
        !empty.get() && live.isAbsent(),
        "specify the version and the new live image, as in 'clone debian vm1'");
    refuseIf(empty.get() && size.isAbsent(), "--empty requires --size");
    refuseIf(empty.get() && !disk.isAbsent(), "--disk cannot be used with --empty");
    refuseIf(
        !durability.isAbsent() && !durability.get().matches("cluster|local"),
        "--durability must be cluster or local");
    checkName(name());
    if (!empty.get()) {
      ImageReference.parse(image.get());
    }
  }

  /**
   * Called before the store is opened.
   *
   * @throws LibraryException if the name is not valid for a live image
   */
  protected void checkName(String name) throws LibraryException {
    ImageReference.checkName(name);
  }

  protected LiveImage create(LibraryServices library) throws IOException {
    try (LiveService images = LiveService.of(library)) {
      ChosenDisk chosen =
          empty.get()
              ? null
              : ChosenDisk.of(library, ImageReference.parse(image.get()), disk.orNull());
      Durability chosenDurability =
          durability.isAbsent()
              ? null
              : Durability.valueOf(durability.get().toUpperCase(Locale.ROOT));
      if (chosen == null) {
        images.createEmpty(new EmptyRequest(name(), size.get(), chosenDurability));
      } else {
        images.create(
            new CloneRequest(
                name(), chosen.image(), chosen.number(), size.orNull(), chosenDurability));
      }
      return images.find(name());
    }
  }

  @Override
  protected final int run(LibraryServices library) throws IOException {
    LiveImage created = create(library);
    String content = created.base() == null ? "empty" : "cloned from " + created.base();
    printReport(
        () -> LiveJson.of(created),
        text ->
            text.line(created.name() + ": " + Sizes.text(created.virtualBytes()) + ", " + content));
    return ExitStatus.DONE;
  }
}
