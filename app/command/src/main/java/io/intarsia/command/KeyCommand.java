package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.ReencryptResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code intarsia key}. */
final class KeyCommand extends LibraryCommand {
  private final Word<What> what = parameter("list|add|remove|rotate", What.class, "What to do.");
  private final Word<Integer> id =
      optionalParameter(
          "ID",
          Arguments.number(0, "no ID of a key; 'intarsia key list' numbers them"),
          "Which key to remove, as 'key list' numbers them.");
  private final Word<Path> newKeyFile =
      option(
          "--new-key-file",
          "FILE",
          Path.class,
          "A file with the key to add: a passphrase, or 32 random bytes or more. Else it is asked"
              + " for.");
  private final Word<Boolean> reencrypt =
      flag("--reencrypt", "After making a new data key, rewrite all that is stored under it.");
  private final Word<Boolean> resume =
      flag(
          "--resume",
          "With --reencrypt: make no other data key, and go on where it was interrupted.");

  /** The words. */
  enum What {
    list,
    add,
    remove,
    rotate
  }

  KeyCommand(Intarsia program) {
    super(
        program,
        "key",
        "Lists and changes the keys of an encrypted store. Any one of them opens it.",
        "'add' lets another passphrase or key file in, 'remove' takes one away; no data is"
            + " rewritten. Who has had a key and a copy of the store can still read what was stored"
            + " until then: after 'rotate' not what is stored from then on, with --reencrypt"
            + " nothing of the store as it is then.");
    examples(
        "head -c 32 /dev/urandom >backup.key",
        "intarsia --key-file my.key key add --new-key-file backup.key",
        "intarsia --key-file my.key key list",
        "intarsia --key-file my.key key remove 1",
        "intarsia --key-file backup.key key rotate --reencrypt");
  }

  @Override
  protected void check() {
    if (id.isAbsent() == (what.get() == What.remove)) {
      throw program.wrongUsage(
          what.get() == What.remove ? "say which key: its ID" : "only 'remove' takes an ID");
    }
    if (!newKeyFile.isAbsent() && what.get() != What.add) {
      throw program.wrongUsage("--new-key-file goes with 'add'");
    }
    if (reencrypt.get() && what.get() != What.rotate) {
      throw program.wrongUsage("--reencrypt goes with 'rotate'");
    }
    if (resume.get() && !reencrypt.get()) {
      throw program.wrongUsage("--resume goes with 'rotate --reencrypt'");
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    return switch (what.get()) {
      case list -> list(library.keys());
      case add -> say("added key", "id", library.addKey(KeyInput.another(newKeyFile.orNull())));
      case remove -> {
        int gone = id.get();
        library.removeKey(gone);
        yield say("removed key", "removed", gone);
      }
      case rotate -> rotate(library);
    };
  }

  private int list(List<KeyInfo> keys) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        for (KeyInfo key : keys) {
          json.object()
              .put("id", key.id())
              .put("kind", key.kind())
              .put("created", key.created().toString())
              .put("inUse", key.isOpening())
              .endObject();
        }
        json.endArray();
      }
    } else {
      List<String[]> rows = new ArrayList<>();
      for (KeyInfo key : keys) {
        String mark = key.isOpening() ? "(used now)" : "";
        rows.add(new String[] {"" + key.id(), "" + key.kind(), Times.text(key.created()), mark});
      }
      try (TextOutput text = text()) {
        text.table(rows, "llll");
      }
    }
    return ExitStatus.DONE;
  }

  private int say(String words, String jsonKey, int number) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put(jsonKey, number).endObject();
      }
    } else {
      try (TextOutput text = report()) {
        text.line(words + " " + number);
      }
    }
    return ExitStatus.DONE;
  }

  private int rotate(Library library) throws IOException {
    int rotated = resume.get() ? 0 : library.rotateKey();
    ReencryptResult done =
        reencrypt.get()
            ? library.reencrypt(program.progress())
            : new ReencryptResult(rotated, 0, List.of());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("dataKey", done.dataKey()).put("reencryptedBytes", done.bytes());
        json.array("damaged");
        for (String file : done.damaged()) {
          json.add(file);
        }
        json.endArray().endObject();
      }
    } else {
      try (TextOutput text = report(done.damaged().isEmpty())) {
        text.line("what is stored from now on is under data key " + done.dataKey());
        if (reencrypt.get()) {
          text.line("rewrote " + Sizes.text(done.bytes()));
        }
        for (String file : done.damaged()) {
          text.line(file + " is damaged and stays under its old key");
        }
      }
    }
    return done.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }
}
