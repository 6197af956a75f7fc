package io.intarsia.cli.command;

import io.intarsia.command.CheckInCommand;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.HostFiles;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.WebAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The command-line variant of {@code checkin}, which can also download an image or read from an NBD
 * server.
 */
final class CheckInDiskCommand extends CheckInCommand {
  private final Argument<String> sha256 =
      option("--sha256", "HEX", "For a URL: the SHA-256 that the downloaded file must have.");
  private final Argument<String> checksums =
      option(
          "--checksums",
          "URL|FILE",
          "For a URL: verify the download against this list of SHA-256 or SHA-512 checksums, such as SHA256SUMS.");
  private final Argument<String> keyring =
      option(
          "--keyring",
          "FILE",
          "Require the --checksums list to be signed by one of the OpenPGP keys in FILE. The signature may be inline,"
              + " or in a separate file such as SHA256SUMS.gpg (or .sign, .asc or .sig).");

  CheckInDiskCommand(Intarsia program) {
    super(program);
    examples(
        "intarsia checkin https://HOST/disk.qcow2 debian --checksums https://HOST/SHA512SUMS",
        "intarsia checkin nbd://HOST/EXPORT vm9  # Read the disk from an NBD server");
  }

  private boolean isServed() {
    return NbdAddress.isMeant(file.get());
  }

  @Override
  protected void check() {
    super.check();
    checkDownload();
    refuseIf(
        isServed() && (layers.get() || keepFile.get() || !backing.isAbsent()),
        "--layers, --keep-file and --backing require a file, not an NBD URI");
  }

  private boolean isDownload() {
    return WebAddress.isMeant(file.get());
  }

  private void checkDownload() {
    refuseIf(
        !isDownload() && !(sha256.isAbsent() && checksums.isAbsent() && keyring.isAbsent()),
        "--sha256, --checksums and --keyring require an http or https URL");
    refuseIf(
        isDownload() && (layers.get() || !backing.isAbsent() || !allowedBacking.get().isEmpty()),
        "--layers, --backing and --allow-backing require a file, not a URL");
    refuseIf(
        !sha256.isAbsent() && !checksums.isAbsent(),
        "use either --sha256 or --checksums, not both");
    refuseIf(!keyring.isAbsent() && checksums.isAbsent(), "--keyring requires --checksums");
    refuseIf(WebAddress.isMeant(keyring.orElse("")), "--keyring requires a local file, not a URL");
    refuseIf(
        !sha256.isAbsent() && !sha256.get().strip().matches("\\p{XDigit}{64}"),
        "invalid --sha256: expected 64 hexadecimal digits");
  }

  private Source source() throws IOException {
    String list = checksums.orNull();
    return new Source(
        WebAddress.parse(file.get()).withSecrets(),
        sha256.isAbsent() ? null : sha256.get().strip().toLowerCase(Locale.ROOT),
        list == null
            ? null
            : WebAddress.isMeant(list) ? WebAddress.parse(list).withSecrets() : absolute(list),
        keyring.isAbsent() ? null : absolute(keyring.get()));
  }

  private static String absolute(String name) throws IOException {
    return HostFiles.path(name).toAbsolutePath().toString();
  }

  @Override
  protected @Nullable Path path() throws IOException {
    return isServed() || isDownload() ? null : super.path();
  }

  /**
   * Never probe the format: a guest can write anything to its disk, including a container header.
   */
  @Override
  protected @Nullable String format() {
    return isServed() && format.isAbsent() ? "raw" : super.format();
  }

  @Override
  protected CheckInResult checkIn(Library library, CheckInRequest request) throws IOException {
    if (isDownload()) {
      return Objects.requireNonNull(new UrlCheckIn(program, library).run(source(), request, null));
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
