package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;

/** {@code intarsia clone}. */
public class CloneCommand extends LibraryCommand {
  protected final Word<String> image =
      parameter("NAME[@V]", "The version to begin with; left out with --empty.");
  protected final Word<String> live = optionalParameter("LIVE", "The name of the new live image.");
  private final Word<Boolean> empty = flag("--empty", "Begin with a disk of zeros.");
  protected final Word<Long> size =
      option(
          "--size",
          "SIZE",
          Sizes::parseLong,
          "How large the disk is, as in 20GiB. A clone can be larger than the version, not"
              + " smaller.");
  protected final Word<Integer> disk =
      option(
          "--disk",
          "N",
          Arguments.number(0, "no number of a disk; the first one is 0"),
          "Which disk of a version that has several, counted from 0.");

  protected CloneCommand(Intarsia program) {
    super(
        program,
        "clone",
        "Makes a live image: a writable disk that begins as a version. Nothing is copied.",
        "'nbd' serves it to a virtual machine, 'commit' makes a version of it.");
    examples(
        "intarsia clone debian vm1",
        "intarsia clone debian@2 vm2 --size 20GiB",
        "intarsia clone --empty --size 20GiB vm3");
  }

  /** The new name: the only parameter of an empty one. */
  private String name() {
    return empty.get() ? image.get() : live.get();
  }

  @Override
  protected void check() {
    if (empty.get() && !live.isAbsent()) {
      throw program.wrongUsage("--empty takes only the name of the new live image");
    }
    if (!empty.get() && live.isAbsent()) {
      throw program.wrongUsage("name the version and the new live image, as in 'clone debian vm1'");
    }
    if (empty.get() && size.isAbsent()) {
      throw program.wrongUsage("--empty needs --size");
    }
    if (empty.get() && !disk.isAbsent()) {
      throw program.wrongUsage("--disk names a disk of a version, and --empty has none");
    }
    try {
      checkName(name());
      if (!empty.get()) {
        ImageReference.parse(image.get());
      }
    } catch (LibraryException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Asked before a store is opened.
   *
   * @throws LibraryException if no live image can have the name
   */
  protected void checkName(String name) throws LibraryException {
    ImageReference.checkName(name);
  }

  protected LiveImage create(Library library) throws IOException {
    try (LiveService images = LiveService.of(library)) {
      if (empty.get()) {
        images.createEmpty(name(), size.get());
      } else {
        images.create(name(), ImageReference.parse(image.get()), disk.orNull(), size.orNull());
      }
      return images.find(name());
    }
  }

  @Override
  protected final int run(Library library) throws IOException {
    LiveImage made = create(library);
    if (program.json()) {
      try (JsonOutput json = json()) {
        LiveCommand.json(json, made);
      }
    } else {
      try (TextOutput text = report()) {
        text.line(made.name() + ": " + Sizes.text(made.virtualBytes()));
      }
    }
    return ExitStatus.DONE;
  }
}
