package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreExistsException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public final class InitCommand extends LibraryCommand {
  private final Argument<Integer> chunkSize =
      option(
          described(
                  "--chunk-size",
                  "SIZE",
                  "The maximum chunk size, from 4KiB to 4MiB. Default: ${DEFAULT-VALUE}.")
              .converters(Sizes::parse)
              .defaultValue("64KiB"));
  private final Argument<Boolean> encrypt =
      flag(
          "--encrypt",
          "Encrypt the store. The key comes from --key-file or $INTARSIA_KEY_COMMAND; otherwise you"
              + " are prompted for a passphrase. 'intarsia init' also prints a recovery key for the"
              + " store. Save it, because it is shown only once.");

  private @Nullable String recoveryKey;

  private final Argument<Integer> frameSize =
      option(
          "--frame-size",
          "SIZE",
          Sizes::parse,
          "The amount of data that is compressed as one unit: at least the chunk size, and at most"
              + " 8MiB. Default: 128KiB.");
  private final Argument<Integer> compressionLevel =
      option(
          "--compression-level",
          "LEVEL",
          Converters.number(1, "a compression level from 1 to 19"),
          "The zstd compression level, from 1 to 19. It can be changed later with 'intarsia"
              + " config'. Default: 2.");

  public InitCommand(Intarsia program) {
    super(
        program,
        "Create a new store.",
        "'intarsia checkin' creates the default store if it does not exist. Use 'intarsia init' to"
            + " choose a different location or chunk size, or to enable encryption. Only your user"
            + " account can read the new store.");
    examples(
        "intarsia init",
        "intarsia --store /srv/store init --chunk-size 32KiB",
        "intarsia --store /srv/secret --key-file my.key init --encrypt");
  }

  @Override
  protected LibraryServices open() throws IOException {
    if (encrypt.get()) {
      StoreBackend location = program.stores().place();
      // A cluster's bucket may not exist yet. Creating the store checks that it is unused.
      if (!program.stores().isCluster() && location.exists() && !StoreKeys.exist(location)) {
        throw new StoreExistsException(
            location.name()
                + " already contains an unencrypted store, which cannot be encrypted in place."
                + " Create a new store with 'intarsia --store NEW init --encrypt', then copy the"
                + " images with 'intarsia push --all NEW'");
      }
      Libraries.Encrypted created =
          Libraries.createEncrypted(location, options(), program.stores().keys().newSecret());
      recoveryKey = created.recoveryKey();
      program.stores().rememberEncrypted();
      return LocalServices.of(created.library());
    }
    program.stores().requireNoKey();
    return LocalServices.of(Libraries.create(program.stores().place(), options()));
  }

  private StoreOptions options() {
    try {
      StoreOptions base = StoreOptions.ofChunkSize(chunkSize.get());
      return new StoreOptions(
          chunkSize.get(),
          frameSize.orElse(base.frameSize()),
          base.packSize(),
          compressionLevel.orElse(base.compressionLevel()));
    } catch (IllegalArgumentException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    printReport(
        recoveryKey == null,
        () ->
            new InitJson(
                program.stores().storeDirectory(),
                library.chunkSize(),
                encrypt.get(),
                Optional.ofNullable(recoveryKey)),
        text -> {
          text.line("created " + program.stores().storeDirectory());
          if (recoveryKey != null) {
            text.line(
                "recovery key (shown only once; keep it safe, because it unlocks the store):");
            text.line("  " + recoveryKey);
          }
        });
    return ExitStatus.DONE;
  }

  /// @param chunkSize maximum chunk size
  /// @param recoveryKey for an encrypted store; shown only once
  private record InitJson(
      Path store, long chunkSize, boolean encrypted, Optional<String> recoveryKey) {}
}
