package io.intarsia.command.store;

import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.live.KeyUsers;
import io.intarsia.live.LiveRotation;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.ReencryptResult;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

public final class KeyCommand extends LibraryCommand {
  /** Processes look for a new data key every second, and then flush their live images. */
  private static final Duration WRITER_PATIENCE = Duration.ofSeconds(30);

  private final Argument<Action> action =
      parameter("list|add|remove|rotate", Action.class, "The action to perform.");
  private final Argument<Integer> id =
      optionalParameter(
          "ID",
          Converters.number(0, "a key ID, as shown by 'intarsia key list'"),
          "With 'remove': the key ID, as shown by 'key list'.");
  private final Argument<Path> newKeyFile =
      fileOption(
          "--new-key-file",
          "With 'add': read the new key from FILE, which contains a passphrase or at least 32"
              + " random bytes. Default: prompt for a passphrase.");
  private final Argument<Boolean> reencrypt =
      flag(
          "--reencrypt", "With 'rotate': also re-encrypt all existing data with the new data key.");
  private final Argument<Boolean> resume =
      flag(
          "--resume",
          "With --reencrypt: resume an interrupted re-encryption. Creates another data key only if"
              + " a key was removed since the last rotation.");

  enum Action {
    list,
    add,
    remove,
    rotate
  }

  public KeyCommand(Intarsia program) {
    super(
        program,
        "Manage the keys of an encrypted store.",
        "A store can have several keys, and any one of them unlocks the store. Each key is a"
            + " passphrase or a key file. Adding or removing a key does not rewrite any data.",
        "Your keys unlock an internal data key, which encrypts the data. 'rotate' creates a new"
            + " data key for future data. So does 'remove', unless a running process uses the"
            + " removed key; it then exits with 5. A removed key still unlocks old copies of the"
            + " store, and with them the existing data, until 'rotate --reencrypt' has re-encrypted"
            + " that.");
    examples(
        "head -c 32 /dev/urandom >backup.key",
        "intarsia --key-file my.key key add --new-key-file backup.key",
        "intarsia --key-file my.key key list",
        "intarsia --key-file my.key key remove 1",
        "intarsia --key-file backup.key key rotate --reencrypt");
  }

  @Override
  protected void check() {
    refuseIf(
        id.isAbsent() == (action.get() == Action.remove),
        action.get() == Action.remove
            ? "specify the ID of the key to remove"
            : "only 'remove' takes an ID");
    refuseIf(!newKeyFile.isAbsent() && action.get() != Action.add, "--new-key-file requires 'add'");
    refuseIf(reencrypt.get() && action.get() != Action.rotate, "--reencrypt requires 'rotate'");
    refuseIf(resume.get() && !reencrypt.get(), "--resume requires 'rotate --reencrypt'");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return switch (action.get()) {
      case list -> list(library.keys());
      case add ->
          print(
              "added key",
              library.addKey(KeyInput.another(newKeyFile.orNull(), program.streams())),
              KeyAddJson::new);
      case remove -> remove(LocalServices.of(library), id.get());
      case rotate -> rotate(library);
    };
  }

  private int list(List<KeyInfo> keys) throws IOException {
    printList(keys, KeyJson::of, text -> text(text, keys));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, List<KeyInfo> keys) throws IOException {
    List<String[]> rows = new ArrayList<>();
    for (KeyInfo key : keys) {
      String marker = key.isOpening() ? "(current)" : "";
      rows.add(
          new String[] {"" + key.id(), "" + key.kind(), Times.withZone(key.created()), marker});
    }
    text.table(rows, "llll");
  }

  private int print(String message, int number, IntFunction<Record> document) throws IOException {
    printReport(() -> document.apply(number), text -> text.line(message + " " + number));
    return ExitStatus.DONE;
  }

  /** Without a rotation, the key and an old copy of the key file would read all new data. */
  private int remove(LocalServices library, int key) throws IOException {
    String user = new KeyUsers(library).find(key);
    String obstacle =
        user == null ? null : user + " may be using it; give that process another key";
    Integer dataKey = null;
    try {
      dataKey = obstacle == null ? library.removeKeyAndRotate(key) : null;
    } catch (DamagedException | KeyException e) {
      obstacle = "it failed (" + e.getMessage() + "); fix that";
    }
    if (dataKey == null) {
      library.removeKey(key);
      postpone(
          "key %d can read new data until the next rotation, which was postponed because %s, and then run 'intarsia key rotate'"
              .formatted(key, obstacle));
    } else {
      new LiveRotation(library, dataKey).awaitWriters(WRITER_PATIENCE).forEach(this::postpone);
    }
    KeyRemoveJson result = new KeyRemoveJson(key, dataKey);
    printReport(
        () -> result,
        text ->
            text.line(
                "removed key "
                    + key
                    + (result.dataKey() == null
                        ? ""
                        : "; new data will be encrypted with data key " + result.dataKey())));
    return ExitStatus.DONE;
  }

  private void postpone(String reason) {
    program.gaps().add(Gap.ofStep("rotation", reason));
  }

  private int rotate(LibraryServices library) throws IOException {
    LocalServices local = LocalServices.of(library);
    int dataKey = resume.get() ? local.resumeRotation() : library.rotateKey();
    LiveRotation live = new LiveRotation(library, dataKey);
    List<String> liveFailures = new ArrayList<>(live.awaitWriters(WRITER_PATIENCE));
    if (reencrypt.get() && liveFailures.isEmpty()) {
      liveFailures.addAll(live.commitOldWrites());
    }
    ReencryptResult result =
        reencrypt.get()
            ? library.reencrypt(program.progress())
            : new ReencryptResult(dataKey, 0, List.of());
    // No mirror has the files that were just rewritten.
    List<String> mirrors =
        local.mirrorsBefore(result.bytes() > 0 ? Integer.MAX_VALUE : result.dataKey());
    printReport(
        result.damaged().isEmpty() && liveFailures.isEmpty() && mirrors.isEmpty(),
        () ->
            new KeyRotateJson(
                result.dataKey(), result.bytes(), result.damaged(), liveFailures, mirrors),
        text -> {
          text.line("new data will be encrypted with data key " + result.dataKey());
          if (reencrypt.get()) {
            text.line("re-encrypted " + Sizes.text(result.bytes()));
          }
          for (String file : result.damaged()) {
            text.line(file + " is damaged and remains encrypted with its old key");
          }
          for (String failure : liveFailures) {
            text.line(failure);
          }
          for (String mirror : mirrors) {
            text.line(
                "the mirror "
                    + mirror
                    + " still has the old keys; update it with 'intarsia mirror'");
          }
        });
    if (!liveFailures.isEmpty()) {
      program.note(
          "some live images still use an old key; fix that, then run 'intarsia key rotate"
              + (reencrypt.get() ? " --reencrypt --resume'" : "' again"));
    }
    if (!result.damaged().isEmpty()) {
      return ExitStatus.DAMAGE_FOUND;
    }
    return liveFailures.isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /// @param kind `passphrase` for a key that is [stretched](keys.md#kinds-of-key), including a
  ///   binary key file; otherwise `random` or `recovery`
  /// @param inUse whether this command used it to open the store
  record KeyJson(long id, String kind, Instant created, boolean inUse) {
    static KeyJson of(KeyInfo key) {
      return new KeyJson(key.id(), key.kind(), key.created(), key.isOpening());
    }
  }

  /// @param dataKey number of the data key used for new data
  /// @param damaged damaged store files, which remain under their old key
  /// @param liveImageFailures live images that still use an old key, each with the reason
  /// @param outdatedMirrors mirrors that use the old keys until their next update
  private record KeyRotateJson(
      long dataKey,
      long reencryptedBytes,
      List<String> damaged,
      List<String> liveImageFailures,
      List<String> outdatedMirrors) {}

  private record KeyAddJson(int id) {}

  /// @param removed the key's ID
  /// @param dataKey number of the new data key; null if the rotation was postponed
  private record KeyRemoveJson(int removed, @Nullable Integer dataKey) {}
}
