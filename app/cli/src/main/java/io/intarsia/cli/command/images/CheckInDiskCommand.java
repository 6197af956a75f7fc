package io.intarsia.cli.command.images;

import io.intarsia.catalog.CatalogFullException;
import io.intarsia.command.Intarsia;
import io.intarsia.command.images.CheckInCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.WebAddress;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command-line variant of {@code checkin}, which can also download an image or read from an NBD
 * server.
 */
public final class CheckInDiskCommand extends CheckInCommand {
  private final Argument<String> upstream =
      option(
          described(
                  "--upstream",
                  "UPSTREAM",
                  "Instead of reading FILE, download and verify a distribution's current cloud image, such as debian-13."
                      + " NAME defaults to UPSTREAM. 'intarsia upstreams' lists the choices.")
              .completionCandidates(() -> Upstreams.namesIfReadable(program).iterator()));
  private final Argument<String> sha256 =
      option("--sha256", "HEX", "For a URL: the SHA-256 that the downloaded file must have.");
  private final Argument<String> sha512 =
      option("--sha512", "HEX", "For a URL: the SHA-512 that the downloaded file must have.");
  private final Argument<String> checksums =
      option(
          "--checksums",
          "URL|FILE",
          "For a URL: verify the download against this list of SHA-256 or SHA-512 checksums, such as SHA256SUMS.");
  private final Argument<String> keyring =
      option(
          "--keyring",
          "FILE|URL",
          "Require the --checksums list to be signed by one of these OpenPGP keys. The signature may be inline,"
              + " or in a separate file such as SHA256SUMS.gpg (or .sign, .asc or .sig).");

  private @Nullable Upstream chosen;

  public CheckInDiskCommand(Intarsia program) {
    super(program, false);
    synopsis("{FILE NAME | --upstream UPSTREAM [NAME]}");
    examples(
        "intarsia checkin --upstream debian-13  # Download the current cloud image",
        "intarsia checkin https://HOST/disk.qcow2 debian --checksums https://HOST/SHA512SUMS",
        "intarsia checkin nbd://HOST/EXPORT vm9  # Read the disk from an NBD server");
  }

  private boolean isServed() {
    return upstream.isAbsent() && NbdAddress.isUri(file.get());
  }

  @Override
  protected void check() {
    if (upstream.isAbsent()) {
      refuseIf(file.isAbsent(), "missing argument FILE");
      if (name.isAbsent()) {
        throw program.wrongUsage("missing argument NAME" + upstreamHint(file.get()));
      }
    } else {
      checkUpstream();
    }
    super.check();
    checkDownload();
    refuseIf(
        isServed() && (layers.get() || keepFile.get() || !backing.isAbsent()),
        "--layers, --keep-file and --backing require a file, not an NBD URI");
  }

  /** Empty unless FILE is missing and looks like the name of an upstream image. */
  private String upstreamHint(String image) {
    return file.get().matches("\\w[\\w.-]*") && !Files.exists(Path.of(file.get()))
        ? new UpstreamHint(program).forFile(file.get(), image)
        : "";
  }

  private void checkUpstream() {
    refuseIf(!name.isAbsent(), "--upstream replaces FILE; specify at most NAME");
    refuseIf(
        Stream.of(sha256, sha512, checksums, keyring).anyMatch(each -> !each.isAbsent()),
        "--upstream cannot be used with --sha256, --sha512, --checksums or --keyring; to change how the image is"
            + " verified, override its entry as 'intarsia help upstreams' describes");
    try {
      if (!file.isAbsent()) {
        ImageReference.checkName(file.get());
      }
    } catch (LibraryException e) {
      // The word is not repeated, because it may be a URL with a password.
      throw program.wrongUsage(
          "--upstream replaces FILE, and NAME may contain only letters, digits, '.', '_' and '-'");
    }
  }

  /** With {@code --upstream}, the first parameter is the name. */
  @Override
  protected String imageName() {
    return upstream.isAbsent() ? super.imageName() : file.orElse(upstream.get());
  }

  /** Looks the upstream image up first, so that a mistyped name does not create a store. */
  @Override
  protected LibraryServices open() throws IOException {
    chosen = upstream.isAbsent() ? null : Upstreams.read(program).get(upstream.get());
    return super.open();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    try {
      return super.run(library);
    } catch (StoreFullException | CatalogFullException e) {
      if (!program.stores().opensStoreItself() || program.stores().isCluster()) {
        throw e;
      }
      boolean isEmpty = library.list().isEmpty() && library.removed(null).isEmpty();
      throw new LibraryException(
          "no space left for this image in the store %s (%s free): %s"
              .formatted(
                  library.directory(),
                  Sizes.text(library.directory().toFile().getUsableSpace()),
                  isEmpty
                      ? "enlarge its file system, or choose another store with --store"
                      : e instanceof StoreFullException full
                          ? full.advice()
                          : StoreFullException.ADVICE),
          e);
    }
  }

  private boolean isDownload() {
    return !upstream.isAbsent() || WebAddress.isUrl(file.get());
  }

  private void checkDownload() {
    refuseIf(
        !isDownload()
            && !(sha256.isAbsent()
                && sha512.isAbsent()
                && checksums.isAbsent()
                && keyring.isAbsent()),
        "--sha256, --sha512, --checksums and --keyring require an http or https URL");
    refuseIf(
        isDownload() && (layers.get() || !backing.isAbsent() || !allowedBacking.get().isEmpty()),
        "--layers, --backing and --allow-backing require a file, not a URL");
    refuseIf(
        Stream.of(sha256, sha512, checksums).filter(each -> !each.isAbsent()).count() > 1,
        "use only one of --sha256, --sha512 and --checksums");
    refuseIf(!keyring.isAbsent() && checksums.isAbsent(), "--keyring requires --checksums");
    refuseIf(
        keyring.orElse("").matches("(?is)http://.*"),
        "--keyring requires a local file or an https URL");
    refuseIf(
        !sha256.isAbsent() && !digits(sha256, "sha256:").matches("\\p{XDigit}{64}"),
        "invalid --sha256: expected 64 hexadecimal digits; for 128, use --sha512");
    refuseIf(
        !sha512.isAbsent() && !digits(sha512, "sha512:").matches("\\p{XDigit}{128}"),
        "invalid --sha512: expected 128 hexadecimal digits; for 64, use --sha256");
  }

  /** Release pages and registries show a checksum with its algorithm as a prefix. */
  private static String digits(Argument<String> checksum, String prefix) {
    return checksum.orElse("").strip().toLowerCase(Locale.ROOT).replaceFirst("^" + prefix, "");
  }

  private Source source() throws IOException {
    String required = digits(sha256, "sha256:") + digits(sha512, "sha512:");
    return new Source(
        WebAddress.parse(file.get()).withSecrets(),
        required.isEmpty() ? null : required,
        location(checksums.orNull()),
        location(keyring.orNull()));
  }

  private static @Nullable String location(@Nullable String given) throws IOException {
    if (given == null) {
      return null;
    }
    return WebAddress.isUrl(given)
        ? WebAddress.parse(given).withSecrets()
        : FileArguments.path(given).toAbsolutePath().toString();
  }

  @Override
  protected @Nullable Path path() throws IOException {
    if (isServed() || isDownload()) {
      return null;
    }
    String hint = upstreamHint(name.get());
    if (!hint.isEmpty()) {
      throw new LibraryException(file.get() + ": no such file or directory" + hint);
    }
    return super.path();
  }

  /**
   * Never probe the format: a guest can write anything to its disk, including a container header.
   */
  @Override
  protected @Nullable String format() {
    return isServed() && format.isAbsent() ? "raw" : super.format();
  }

  @Override
  protected CheckInResult checkIn(LibraryServices library, CheckInRequest request)
      throws IOException {
    if (chosen != null) {
      CheckInResult result =
          new UrlCheckIn(program, library, chosen.name()).run(chosen.source(), request);
      program.hint("verified: " + chosen.verification());
      if (result.version() > 1) {
        program.hint(
            "to store a version only if there is a new release, use 'intarsia refresh %s'"
                .formatted(result.image()));
      }
      return result;
    }
    if (isDownload()) {
      return new UrlCheckIn(program, library, null).run(source(), request);
    }
    if (!isServed()) {
      return super.checkIn(library, request);
    }
    GivenImage disk =
        new GivenImage(
            null,
            RemoteDisk.open(NbdAddress.parse(file.get())),
            BackingFiles.none("the disk"),
            () -> {});
    return library.checkIn(disk, request, program.progress());
  }
}
