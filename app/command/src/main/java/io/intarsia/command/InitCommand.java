package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code intarsia init}. */
final class InitCommand extends LibraryCommand {
  private final Word<Integer> chunkSize =
      option(
          described(
                  "--chunk-size",
                  "SIZE",
                  "Up to how many bytes a piece has: 4KiB to 4MiB (default: ${DEFAULT-VALUE}).")
              .converters(Sizes::parse)
              .defaultValue("64KiB"));
  private final Word<Boolean> encrypt =
      flag(
          "--encrypt",
          "Encrypt all that is stored. The key comes as that of every encrypted store does; a"
              + " recovery key is shown, once, which opens the store too.");

  private static final int FETCHED_FRAME = 1 << 20;

  private @Nullable String recoveryKey;

  private final Word<Integer> frameSize =
      option(
          "--frame-size",
          "SIZE",
          Sizes::parse,
          "How many bytes are compressed together: a chunk to 8MiB (default: 2MiB, and 1MiB in a"
              + " cluster, whose hosts fetch them whole).");
  private final Word<Integer> compressionLevel =
      option(
          "--compression-level",
          "LEVEL",
          Arguments.number(1, "no compression level; it is a number from 1 to 19"),
          "The level of zstd, 1 to 19 (default: 2). 'intarsia config' changes it later.");

  InitCommand(Intarsia program) {
    super(
        program,
        "init",
        "Creates a store, readable by its owner alone.",
        "Needed for other sizes of chunks and other places than the default store, which the first"
            + " check-in creates.");
    examples(
        "intarsia init",
        "intarsia --store /srv/images init --chunk-size 32KiB",
        "intarsia --store /srv/secret --key-file my.key init --encrypt");
  }

  @Override
  protected Library open() throws IOException {
    if (encrypt.get()) {
      Libraries.Encrypted created =
          Libraries.createEncrypted(program.place(), options(), program.keys().newSecret());
      recoveryKey = created.recoveryKey();
      return created.library();
    }
    program.refuseKey();
    return Libraries.create(program.place(), options());
  }

  /** A start of a VM reads a little of many frames; larger ones would make it fetch more. */
  private int usualFrameSize(StoreOptions base) throws IOException {
    return program.isCluster() ? Math.max(chunkSize.get(), FETCHED_FRAME) : base.frameSize();
  }

  private StoreOptions options() throws IOException {
    try {
      StoreOptions base = StoreOptions.ofChunkSize(chunkSize.get());
      return new StoreOptions(
          chunkSize.get(),
          frameSize.orElse(usualFrameSize(base)),
          base.packSize(),
          compressionLevel.orElse(base.compressionLevel()));
    } catch (IllegalArgumentException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object()
            .put("store", program.storeDirectory().toString())
            .put("chunkSize", library.chunkSize())
            .put("encrypted", encrypt.get());
        if (recoveryKey != null) {
          json.put("recoveryKey", recoveryKey);
        }
        json.endObject();
      }
    } else {
      try (TextOutput text = report(recoveryKey == null)) {
        text.line("created " + program.storeDirectory());
        if (recoveryKey != null) {
          text.line("recovery key, shown only now; whoever has it opens the store:");
          text.line("  " + recoveryKey);
        }
      }
    }
    return ExitStatus.DONE;
  }
}
