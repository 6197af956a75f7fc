package io.intarsia.cli.command.offsite;

import io.intarsia.backup.offsite.CopyRecorder;
import io.intarsia.backup.offsite.OffsiteCopy;
import io.intarsia.backup.offsite.OffsiteImage;
import io.intarsia.backup.offsite.Retry;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.text.NameList;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.directory.DirectoryMaintenance;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.library.transfer.PushResult;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.library.transfer.Received;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.live.LiveReplication;
import io.intarsia.remote.client.Retries;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.remote.client.StoreProbe;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.ssh.SshAddress;
import io.intarsia.remote.user.ReplicatedAccounts;
import io.intarsia.server.glance.ReplicatedImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/** {@code intarsia push} and {@code intarsia pull}, which copy versions between stores. */
public final class TransferCommand extends LibraryCommand {
  private static final Retry RETRY =
      new Retry() {
        @Override
        public <T> T whileBroken(Call<T> call) throws IOException {
          return Retries.whileBroken(call::run);
        }
      };

  private final boolean isPush;
  private final Argument<List<String>> words;
  private final Argument<Boolean> all =
      flag(
          "--all",
          "Copy all versions of all images, and snapshots of the live images. This includes each"
              + " image's labels, description, owner, permissions, lock, default version and"
              + " protected versions. Settings that were changed at the destination are not"
              + " overwritten, and nothing is removed there.");
  private final Argument<String> as =
      option(
          "--as", "NAME", Converters::name, "The image's name at the destination, if different.");
  private final Argument<Boolean> keepDefault = keepDefaultFlag();
  private final Argument<Boolean> replace = replaceFlag();
  private final Argument<Path> otherKeyFile;

  private final Argument<RateLimit> limit = rateOption("Transfer");
  private final Supplier<Boolean> backups;
  private final Supplier<Boolean> probe;
  private final Supplier<Retention> retention;
  private final @Nullable Argument<Integer> manualDays;
  private final Supplier<Double> verifyPercent;

  private TransferCommand(
      Intarsia program, boolean isPush, String[] examples, String... description) {
    super(program, description);
    this.isPush = isPush;
    String other = isPush ? "destination" : "source";
    words =
        furtherParameters(
            "[NAME[@V]] STORE",
            "The version to copy, and the %s store. With --all, omit the first argument. STORE takes the same forms as --store."
                .formatted(other));
    otherKeyFile =
        option(
            described(
                    "--from-key-file",
                    "FILE",
                    "Read the %s store's encryption key from FILE. Alternatively, set $INTARSIA_FROM_KEY_COMMAND. By default, one key is used for both stores."
                        .formatted(other))
                .names(
                    isPush
                        ? new String[] {"--to-key-file", "--from-key-file"}
                        : new String[] {"--from-key-file"})
                .type(Path.class));
    String backupsHelp =
        "For each VM, copy all backups that were made since the last one that the destination"
            + " received. Do not give NAME[@V] with this option. With --backups, you can use the"
            + " --keep options to remove old backups from the destination. 'intarsia backups' on"
            + " the source shows the status of the copies.";
    backups = isPush ? flag("--backups", backupsHelp)::get : () -> false;
    probe =
        isPush
            ? flag(
                    OptionSpec.builder("--probe")
                        .hidden(true)
                        .description("Only check the destination, for 'nightly --test'."))
                ::get
            : () -> false;
    retention = isPush ? retentionOptions() : () -> Retention.NOTHING;
    manualDays =
        isPush
            ? option(
                OptionSpec.builder("--manual-days")
                    .type(Integer.class)
                    .paramLabel("N")
                    .hidden(true)
                    .description("Apply the --keep options as the nightly job does."))
            : null;
    verifyPercent = isPush ? verifyOption() : () -> 0.0;
    synopsis("[NAME[@V]] STORE");
    examples(examples);
  }

  private Supplier<Double> verifyOption() {
    Argument<Double> percent =
        option(
            "--verify",
            "P",
            Converters.percentage(100),
            "With --backups: verify the copies of P percent of the VMs (such as 5%), starting with"
                + " those verified longest ago. The destination reads each VM's newest backup and"
                + " one older one. Damaged copies are sent again, and the exit status is 3.");
    return () -> percent.orElse(0.0);
  }

  public static TransferCommand push(Intarsia program) {
    return new TransferCommand(
        program,
        true,
        new String[] {
          "intarsia push debian /backup/store",
          "intarsia push debian@3 /backup/store --as debian-12",
          "intarsia push --all /backup/store",
          "intarsia push --all ssh://vault@offsite.example.org/srv/off-site",
          "intarsia push --backups /backup/store --keep-daily 30 --verify 5% --limit-rate 20MB",
          "intarsia push debian https://images.example.org"
        },
        "Copy versions to another store.",
        "Only data that the destination lacks is sent. Changed files inside an image are sent as"
            + " deltas.",
        "To resume an interrupted transfer, run the command again.");
  }

  public static TransferCommand pull(Intarsia program) {
    return new TransferCommand(
        program,
        false,
        new String[] {"intarsia pull debian /backup/store", "intarsia pull --all /backup/store"},
        "Copy versions from another store.",
        "Only data that this store lacks is fetched. Changed files inside an image are fetched as"
            + " deltas.",
        "Without @V, the image follows the source's default version, also after a rollback, unless"
            + " it is pinned here or has newer versions of its own.",
        "To resume an interrupted transfer, run the command again.");
  }

  @Override
  protected void check() {
    refuseIf(
        backups.get() ? all.get() || !as.isAbsent() : !retention.get().equals(Retention.NOTHING),
        backups.get()
            ? "--backups cannot be used with --all or --as"
            : "the --keep options require --backups");
    refuseIf(!backups.get() && probe.get(), "--probe requires --backups");
    refuseIf(!backups.get() && verifyPercent.get() > 0, "--verify requires --backups");
    refuseIf(
        words.get().size() != (all.get() || backups.get() ? 1 : 2),
        all.get() || backups.get()
            ? "with --all or --backups, specify only a store, not a version"
            : "specify a version (or --all) and the store to push to or pull from");
    refuseIf(all.get() && !as.isAbsent(), "--as cannot be used with --all");
    refuseIf(
        keepDefault.get() && (all.get() || backups.get()),
        "--keep-default requires a single version to copy");
    refuseIf(
        replace.get() && (all.get() || backups.get()),
        "--replace requires a single version to copy");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    long start = System.nanoTime();
    OffsiteCopy.Report done = new OffsiteCopy.Report();
    List<PushResult> results = done.pushed();
    String store = words.get().getLast();
    RateLimit rate = limit.orElse(RateLimit.NONE);
    int status = ExitStatus.DONE;
    try (LibraryServices other = other(store)) {
      requireEncryptionKept(isPush ? library : other, isPush ? other : library);
      Transfer from = (isPush ? library : other).transfer();
      Transfer to = (isPush ? other : library).transfer();
      Progress progress = program.progress();
      if (backups.get()) {
        OffsiteCopy copy =
            new OffsiteCopy(
                library,
                other,
                RETRY,
                e -> Failure.of(e).kind() == Failure.Kind.DAMAGED,
                store,
                rate,
                progress,
                done);
        if (probe.get()) {
          copy.probe();
          StoreProbe.run(
              other.transfer(), !retention.get().equals(Retention.NOTHING), program::note);
          return ExitStatus.DONE;
        }
        status =
            switch (copy.run(
                retention.get(),
                manualDays == null ? null : manualDays.orNull(),
                verifyPercent.get())) {
              case DONE -> ExitStatus.DONE;
              case FAILED -> ExitStatus.FAILED;
              case DAMAGE_FOUND -> ExitStatus.DAMAGE_FOUND;
            };
        if (!retention.get().equals(Retention.NOTHING)) {
          gcIfDue(other);
        }
      } else if (all.get()) {
        LocalServices source = (isPush ? library : other).local();
        if (source != null && DirectoryMaintenance.exists(source)) {
          program.note("the live directory is left out; 'intarsia mirror' includes it");
        }
        AtomicBoolean areSettingsRefused = new AtomicBoolean();
        Runnable refused = () -> areSettingsRefused.set(true);
        List<String> kept =
            Retries.whileBroken(
                () -> new PushAll(from, to, progress, refused, rate).run(results::add));
        copyProtection(isPush ? library : other, isPush ? other : library, refused);
        boolean clones = !areSettingsRefused.get() && !(isPush && SshAddress.parse(store) != null);
        LiveReplication live =
            new LiveReplication(
                isPush ? library : other, isPush ? other : library, clones, rate, progress);
        for (String failure : Retries.whileBroken(() -> live.run(results::add))) {
          program
              .gaps()
              .add(Gap.ofStep("live-images", "the replica lacks the latest state of " + failure));
        }
        if (MirrorAddress.parse(store) == null) {
          new CopyRecorder(library, other, store, RETRY, progress).readAll();
        }
        if (areSettingsRefused.get()) {
          if (!isPush || SshAddress.parse(store) == null) {
            throw new NotAllowedException(
                "copied all versions, but not the images' settings, such as owners and access"
                    + " lists; only administrators of the destination may do that, with an"
                    + " unrestricted token");
          }
          program.hint("image settings were not copied, because the SSH key is append-only");
        }
        if (!kept.isEmpty()) {
          String message =
              "kept the owner, permissions and description that were set at the destination for: ";
          program.note(program.output().shortening().line(message, NameList.of(kept, ", "), ""));
        }
        LocalServices here = library.local();
        LocalServices there = other.local();
        if (here != null && there != null) {
          replicateServiceData(isPush ? here : there, isPush ? there : here);
        }
      } else {
        ImageReference version = Converters.image(words.get().getFirst());
        PushVersion transfer =
            new PushVersion(from, to, progress, rate)
                .keepingDefault(keepDefault.get())
                .releasing(ReleaseRequest.of(null, replace.get()));
        results.add(Retries.whileBroken(() -> transfer.run(version, as.orNull())));
        Received copy = results.getLast().received();
        if (isPush || !version.selectsDefault() || keepDefault.get()) {
          status = explainHold(copy);
        } else {
          PushVersion states = new PushVersion(from, to, progress, rate);
          String warning =
              Retries.whileBroken(() ->
                      new SourceDefault(other, version.name(), library, copy, states).follow())
                  .orElse(null);
          if (warning != null && copy.held() != null) {
            status = explainHold(copy);
          } else if (warning != null) {
            program.note(warning);
          }
        }
      }
      ArrivalOrder.warnings(
              isPush ? other : library, results.stream().map(PushResult::received).toList())
          .forEach(this::noteOfReceiver);

    } finally {
      if (ServerAddress.parse(store) == null && MirrorAddress.parse(store) == null) {
        DirectoryOwner.giveAll(directory(store));
      }
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    printReport(() -> PushJson.of(done, seconds), text -> text(text, done));
    return status;
  }

  private static void requireEncryptionKept(LibraryServices from, LibraryServices to)
      throws IOException {
    if (Retries.whileBroken(() -> from.backups().isEncrypted())) {
      DecryptedCopies.requireAccepted("the source store", to.backups());
    }
  }

  /**
   * Protects the copies of protected versions. Protection at the destination is never lifted.
   *
   * @param refused told if the destination does not permit that
   */
  private void copyProtection(LibraryServices from, LibraryServices to, Runnable refused)
      throws IOException {
    for (ImageSummary image : from.list()) {
      if (image.details().protectedVersions().isEmpty()) {
        continue;
      }
      for (int number : OffsiteImage.read(from, to, RETRY, image.name()).copiesOfProtected()) {
        try {
          to.recovery().setProtected(new ImageReference(image.name(), number), true);
        } catch (NotAllowedException e) {
          refused.run();
        } catch (LibraryException e) {
          String reason = "cannot protect the copy: " + e.getMessage();
          program.gaps().add(Gap.of(GapKind.STEP, image.name(), number, "protection", reason));
        }
      }
    }
  }

  /** Returns the exit status. */
  private int explainHold(Received copy) {
    HoldReason held = copy.held();
    if (held == null) {
      return ExitStatus.DONE;
    }

    held.warning(new ImageReference(copy.name(), copy.version())).ifPresent(this::noteOfReceiver);
    return held.isFailure() ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private void noteOfReceiver(String note) {
    program.note((isPush ? "in " + words.get().getLast() + ": " : "") + note);
  }

  /** Between two local stores, also copies the server's data, such as accounts and tokens. */
  private void replicateServiceData(LocalServices from, LocalServices to) throws IOException {
    if (!ReplicatedAccounts.copy(from.serviceFiles(), to.serviceFiles())) {
      program.note("accounts and tokens were not copied, because the destination has its own");
    }
    ReplicatedImages.copy(from, to);
  }

  private LibraryServices other(String name) throws IOException {
    ServerAddress server = ServerAddress.parse(name);
    MirrorAddress mirror = MirrorAddress.parse(name);
    if (mirror != null && isPush) {
      throw new LibraryException(mirror.refusal("it as a destination"));
    }
    return server != null
        ? program.stores().open(server)
        : LocalServices.of(
            Libraries.open(
                mirror == null
                    ? program.stores().place(directory(name))
                    : program.stores().place(mirror),
                program
                    .stores()
                    .keys()
                    .ofOtherStore(
                        otherKeyFile.orNull(), isPush ? "--to-key-file" : "--from-key-file"),
                Principal.ofProcess()));
  }

  private static Path directory(String store) throws IOException {
    return LocalPath.ofStore(Path.of(store)).toAbsolutePath().normalize();
  }

  private static List<String> removed(OffsiteCopy.Report done) {
    return done.removed().stream()
        .flatMap(each -> each.versions().stream().map(number -> each.image() + "@" + number))
        .toList();
  }

  private void text(TextOutput text, OffsiteCopy.Report done) throws IOException {
    List<PushResult> results = done.pushed();
    if (results.isEmpty() && !backups.get()) {
      text.line("all versions are already present");
    }
    for (PushResult result : results) {
      String version = result.received().name() + "@" + result.received().version();
      text.line(
          result.received().added()
              ? (isPush ? "pushed " : "pulled ")
                  + version
                  + ": "
                  + Sizes.text(result.sentBytes())
                  + " in "
                  + Counts.text(result.sentChunks(), "new chunk", "new chunks")
              : version + " is already present");
    }
    for (ImageReference version : done.verified()) {
      text.line("verified " + version + " at the destination");
    }
    for (String version : removed(done)) {
      text.line("removed " + version + " from the destination");
    }
  }

  /// @param versions the requested versions; with `--all`, those that were missing
  /// @param verified with `--backups`, the copies that were found intact, as `NAME@V`
  /// @param removed those that were removed
  /// @param knownChunks queried chunks that the destination already had
  record PushJson(
      List<PushedJson> versions,
      List<ImageReference> verified,
      List<String> removed,
      long sentChunks,
      long sentBytes,
      long knownChunks,
      double seconds) {
    static PushJson of(OffsiteCopy.Report done, double seconds) {
      List<PushResult> results = done.pushed();
      return new PushJson(
          results.stream().map(PushedJson::of).toList(),
          done.verified(),
          TransferCommand.removed(done),
          results.stream().mapToLong(PushResult::sentChunks).sum(),
          results.stream().mapToLong(PushResult::sentBytes).sum(),
          results.stream().mapToLong(PushResult::knownChunks).sum(),
          seconds);
    }
  }

  /// @param image name at the destination
  /// @param added false if the destination already had it
  record PushedJson(String image, int version, boolean added) {
    static PushedJson of(PushResult result) {
      return new PushedJson(
          result.received().name(), result.received().version(), result.received().added());
    }
  }
}
