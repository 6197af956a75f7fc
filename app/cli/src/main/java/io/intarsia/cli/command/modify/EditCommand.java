package io.intarsia.cli.command.modify;

import io.intarsia.cli.command.BackendArguments;
import io.intarsia.cli.command.DiskServingCommand;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.table.Commands;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.edit.CommandLabel;
import io.intarsia.maintain.edit.DiskCommand;
import io.intarsia.maintain.edit.EditImage;
import io.intarsia.maintain.edit.EditMany;
import io.intarsia.maintain.edit.EditOutcome;
import io.intarsia.maintain.edit.EditRequest;
import io.intarsia.maintain.edit.Login;
import io.intarsia.maintain.edit.NewSize;
import io.intarsia.maintain.edit.Password;
import io.intarsia.maintain.edit.SshKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class EditCommand extends DiskServingCommand {
  private static final String END_OF_NAMES = "--";

  private final Argument<List<String>> words =
      parameters(
          "NAME[@V]... -- COMMAND...",
          word -> word,
          "The images to edit, then '--', then the command. By default, the command runs on the"
              + " host, with the mounted image as its working directory. Use relative paths for"
              + " files in the image. With --all or --derived-from, omit the images.");
  private final Argument<List<String>> sshKeys =
      options(
          "--ssh-key",
          "USER:FILE",
          "Add the public keys in FILE to the user's authorized_keys. Repeatable.");
  private final Argument<List<String>> passwords =
      options(
          "--password",
          "USER:FILE",
          "Set the user's password to the first line of FILE. Repeatable.");
  private final Argument<NewSize> size =
      option(
          "--grow",
          "SIZE",
          text -> new NewSize(Sizes.parseLong(text.replaceFirst("^\\+", "")), text.startsWith("+")),
          "Enlarge the disk, its last partition and the file system or root logical volume in it."
              + " SIZE is the new size (20G) or the amount to add (+5G).");
  private final Argument<Boolean> inside =
      flag(
          "--chroot",
          "Run the command in a chroot, using the image's own programs. The command has /proc, /dev"
              + " and a network, but nothing of the host. Services are not started.");
  private final Argument<Boolean> noMount =
      flag(
          "--no-mount",
          "Pass the disks to the command as raw files, instead of mounting their file systems. An"
              + " argument {} or --OPTION={} is repeated for each disk, with its path. Use this for"
              + " libguestfs tools, which can edit encrypted and Windows images.");
  private final Argument<String> part =
      option(
          "--part",
          "PART",
          "Mount only this partition or volume, such as p1. If it is unclear which system boots,"
              + " this chooses one, with the file systems in its fstab.");
  private final Argument<String> target =
      option(
          "--as",
          "NAME",
          Converters::name,
          "Store the result as a version of the image NAME, which is created if necessary. The"
              + " edited image becomes its base image and stays unchanged. If another command has"
              + " made NAME, the result is only a candidate, because it lacks those changes.");
  private final Argument<String> message =
      option(
          "--message",
          "TEXT",
          "A message to store with the version. Default: the name of the program, and a hash of the"
              + " command.");
  private final Argument<Boolean> keepDefault = keepDefaultFlag();
  private final Argument<Boolean> replace = replaceFlag();
  private final Argument<Boolean> keepHostKeys = flag(BackendArguments.keepHostKeys());
  private final Argument<Boolean> testBoot = flag(BootGate.OPTION, BootGate.HELP);
  private final Argument<Boolean> all =
      flag(
          "--all",
          "Edit all images, except backups, and OpenStack snapshots whose owner has not asked for"
              + " updates.");
  private final Argument<ImageReference> derivedFrom =
      versionOption(
          "--derived-from", "Edit all images that are derived from NAME, directly or indirectly.");
  private final Argument<Boolean> retry =
      flag(
          "--retry",
          "Resume a failed edit of several images. COMMAND and --grow are not repeated on images"
              + " whose newest version was made by the same command. Keys and passwords are"
              + " still set on those images.");

  public EditCommand(Intarsia program) {
    super(
        program,
        "Change an image without booting it, and store the result.",
        "Mounts the image, runs COMMAND, and stores the changes as a new version. If COMMAND fails,"
            + " the image is left unchanged.",
        "If the image's default changes meanwhile, the result does not become"
            + " the default, and the exit status is 1. With a server as the store, COMMAND runs on"
            + " this host, and only the changes are sent.",
        "--grow, --ssh-key and --password work with or without a command. The disk grows before the"
            + " command runs; keys and passwords are set afterwards.",
        "The image is opened in a small VM, with all file systems in its fstab. This needs no"
            + " root.");
    runsPrograms();
    synopsis("[NAME[@V]...] [-- COMMAND...]");
    examples(
        "intarsia edit debian --grow 20G --ssh-key root:key.pub",
        "intarsia edit debian -- sed -i s/old/new/ etc/hostname",
        "intarsia edit debian --chroot -- apt-get purge -y telnetd",
        "intarsia edit debian --as web --chroot -- apt-get install -y nginx",
        "intarsia edit web db mail -- cp /tmp/ca.crt usr/local/share/ca-certificates/",
        "intarsia edit debian --no-mount -- virt-customize --format=raw --add={} --hostname web",
        "intarsia edit --derived-from debian --message \"no telnet\" --chroot -- apt-get purge -y"
            + " telnetd");
  }

  /** The index of the command's first word among the positional arguments. */
  private int commandStart() {
    List<String> given = program.line().getParseResult().originalArgs();
    int end = given.indexOf(END_OF_NAMES);
    if (end >= 0) {
      return words.get().size() - (given.size() - end - 1);
    }
    if (hasOwnChanges()) {
      return words.get().size();
    }
    return selectsByOption() ? 0 : Math.min(1, words.get().size());
  }

  /** Whether an option changes the image, which makes the command optional. */
  private boolean hasOwnChanges() {
    return !size.isAbsent() || !sshKeys.get().isEmpty() || !passwords.get().isEmpty();
  }

  private List<String> names() {
    return words.get().subList(0, commandStart());
  }

  private List<String> command() {
    return words.get().subList(commandStart(), words.get().size());
  }

  private EditRequest.Access access() {
    if (noMount.get()) {
      return EditRequest.Access.DISKS;
    }
    return inside.get() ? EditRequest.Access.CHROOT : EditRequest.Access.DIRECTORY;
  }

  /** Whether the images are selected by an option rather than by name. */
  private boolean selectsByOption() {
    return all.get() || !derivedFrom.isAbsent();
  }

  private boolean isBatch() {
    return selectsByOption() || names().size() > 1;
  }

  @Override
  protected void check() throws LibraryException {
    refuseIf(
        (all.get() && !derivedFrom.isAbsent()) || (selectsByOption() && !names().isEmpty()),
        "specify only one of: image names, --all, --derived-from");
    refuseIf(
        names().isEmpty() && !selectsByOption(),
        "specify an image, as in 'edit debian -- rm etc/motd'");
    refuseIf(
        Stream.concat(sshKeys.get().stream(), passwords.get().stream())
            .anyMatch(each -> !each.matches("[^:\\s]+:.+")),
        "--ssh-key and --password take USER:FILE, as in root:key.pub");
    refuseIf(
        commandStart() == words.get().size() && !hasOwnChanges(),
        "specify a command to run, as in 'edit debian -- rm etc/motd'");
    List<String> given = program.line().getParseResult().originalArgs();
    if (!given.contains(END_OF_NAMES)
        && !hasOwnChanges()
        && given.stream()
            .skip(Commands.indexOfCommand(program, given))
            .dropWhile(word -> !word.equals(words.get().get(commandStart())))
            .anyMatch(word -> word.matches("-[qv]+|--quiet|--verbose"))) {
      // We would consume the option, and 'grep -v' without it does the opposite.
      throw program.wrongUsage("put '--' before the command, as in 'edit debian -- rm -f FILE'");
    }
    refuseIf(
        noMount.get() && (inside.get() || !part.isAbsent() || hasOwnChanges()),
        "--no-mount cannot be combined with --chroot, --part, --grow, --ssh-key or --password");
    refuseIf(
        noMount.get() && !DiskCommand.hasPlaceholder(command()),
        "with --no-mount, the command needs an argument {} or --OPTION={} for the disks, as in"
            + " 'virt-customize --format=raw --add={}'");
    refuseIf(!binds().isEmpty() && !inside.get(), "--bind requires --chroot");
    refuseIf(retry.get() && !isBatch(), "--retry requires several images, --all or --derived-from");
    refuseIf(!target.isAbsent() && isBatch(), "--as requires a single image to edit");
    references();
  }

  private List<ImageReference> references() throws LibraryException {
    List<ImageReference> references = new ArrayList<>();
    for (String name : names()) {
      references.add(ImageReference.parse(name));
    }
    return references;
  }

  private List<Login> logins() throws IOException {
    List<Login> logins = new ArrayList<>();
    for (String each : sshKeys.get()) {
      logins.add(SshKeys.read(user(each), file(each)));
    }
    for (String each : passwords.get()) {
      logins.add(Password.read(user(each), file(each)));
    }
    return logins;
  }

  private static String user(String userAndFile) {
    return userAndFile.substring(0, userAndFile.indexOf(':'));
  }

  /** Expands {@code ~/}, which shells leave alone after a colon. */
  private Path file(String userAndFile) {
    String name = userAndFile.substring(userAndFile.indexOf(':') + 1);
    String home = program.streams().environment().get("HOME");
    return Path.of(home != null && name.startsWith("~/") ? home + name.substring(1) : name);
  }

  @Override
  protected List<String> namedImages() throws LibraryException {
    return references().stream().map(ImageReference::name).toList();
  }

  @Override
  protected LibraryServices open() throws IOException {
    return program.stores().withLocalClones(super.open());
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    BootGate gate = new BootGate(program, library, testBoot.get(), keepDefault.get());
    EditRequest request =
        new EditRequest(
            size.orNull(),
            command(),
            CommandLabel.inBackground(command(), variables()),
            logins(),
            access(),
            part.orNull(),
            target.orNull(),
            message.orNull(),
            ReleaseRequest.of(gate.hold(), replace.get()),
            keepHostKeys.get(),
            program.json());
    try (LiveImages images = new LiveImages(library)) {
      EditImage edit = new EditImage(systems(library, images), program::note, gate::admit);
      if (isBatch()) {
        return gate.status(runMany(new EditMany(library, edit, this::mayResume), request));
      }
      CheckInResult result = edit.run(references().getFirst(), request, program.progress());
      if (result == null && request.target() != null) {
        throw new LibraryException(
            "nothing changed, so no version of '" + request.target() + "' was created");
      }
      if (result == null
          && program.streams().errIsTerminal()) { // scripts use edit just to read images
        program.note("nothing changed; no version was created");
      }
      printVersion(result);
      return gate.status(ExitStatus.of(result));
    }
  }

  /** A version that did not become the default may have failed its boot test. */
  private boolean mayResume(VersionSummary version) {
    return retry.get() && (version.isDefault() || !testBoot.get());
  }

  private int runMany(EditMany edit, EditRequest request) throws IOException {
    ImageReference base = derivedFrom.orNull();
    List<ImageReference> images = references();
    if (selectsByOption()) {
      images =
          edit.withoutPreserved(base == null ? edit.all() : edit.derivedFrom(base), program::note);
    }
    if (images.isEmpty()) {
      program.note("no matching images");
    }
    int[] status = {ExitStatus.DONE};
    int failed;
    try (JsonOutput json = json()) {
      if (program.json()) {
        json.array();
      }
      EditMany.Listener listener =
          outcome -> {
            status[0] = Math.max(status[0], ExitStatus.of(outcome.result()));
            if (program.json()) {
              json.add(EditedJson.of(outcome));
            } else {
              printOutcome(outcome);
            }
          };
      failed = edit.run(images, request, program.progress(), listener);
      if (program.json()) {
        json.endArray();
      }
    }
    if (failed == 0) {
      return status[0];
    }
    program.note(
        failed
            + " of "
            + images.size()
            + " images failed and were left unchanged; run the command again with --retry to edit"
            + " only those");
    return Math.max(status[0], ExitStatus.FAILED);
  }

  private void printOutcome(EditOutcome outcome) throws IOException {
    CheckInResult result = outcome.result();
    String what;
    if (result != null) {
      what =
          result.image()
              + "@"
              + result.version()
              + ": stored "
              + Sizes.text(result.storedBytes())
              + " in "
              + Durations.text(result.seconds());
    } else if (outcome.problem() == null) {
      what = outcome.image() + ": nothing changed";
    } else {
      what = outcome.image() + ": failed: " + outcome.problem();
    }
    try (TextOutput text = report(outcome.problem() == null)) {
      text.line(what);
    }
  }

  /// @param version the new version; null if the command failed or changed nothing
  /// @param problem why the image was not changed
  record EditedJson(
      String image,
      @Nullable Long version,
      @Nullable String id,
      @Nullable Long storedBytes,
      @Nullable String problem) {
    static EditedJson of(EditOutcome outcome) {
      CheckInResult result = outcome.result();
      return new EditedJson(
          outcome.image(),
          result == null ? null : (long) result.version(),
          result == null ? null : result.id(),
          result == null ? null : result.storedBytes(),
          outcome.problem());
    }
  }
}
