package io.intarsia.nightly.setup;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.nightly.settings.EditedFile;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Makes the source of a recovery the job's mirror when the recovery ends, since nothing would go
 * off-site otherwise. The host remembers the source, so this also covers a file edited by hand.
 */
public final class ForgottenMirror {
  private ForgottenMirror() {}

  /** Updates the settings file after a recovery has ended. Returns whether it did. */
  public static boolean resume(
      NightlySettings settings, IoSupplier<SettingsDraft> drafts, Consumer<String> warnings) {
    try {
      String source = remembered(settings);
      boolean hasEnded = !source.isEmpty() && !settings.isOn(Key.RECOVER_FROM);
      if (hasEnded) {
        SettingsDraft draft = drafts.get();
        add(draft, source, warnings);
        draft.save();
      }
      remember(settings);
      return hasEnded;
    } catch (IOException e) {
      settings.addProblem(
          "cannot resume the mirror after the recovery: " + Failure.of(e).message());
      return false;
    }
  }

  /**
   * A recovery that was abandoned before the download has no store that could update the mirror.
   */
  static void add(SettingsDraft draft, String source, Consumer<String> warnings)
      throws IOException {
    List<String> mirrors = new ArrayList<>(draft.settings().destinations(Key.MIRROR));
    if (!mirrors.contains(source) && Store.exists(draft.settings().store().path())) {
      mirrors.add(source);
      draft.set(null, Key.MIRROR, mirrors);
      String shown = draft.settings().withoutSecrets(source);
      warnings.accept("the recovery has ended, so the job updates the mirror " + shown + " again");
    }
  }

  /** Saves the source of the current recovery, or that there is none. It may hold credentials. */
  static void remember(NightlySettings settings) throws IOException {
    String source = Objects.requireNonNullElse(settings.store().recoverFrom(), "");
    if (!source.equals(remembered(settings))) {
      new EditedFile(file(settings)).save(source, EditedFile.PRIVATE);
    }
  }

  private static String remembered(NightlySettings settings) throws IOException {
    return Files.exists(file(settings)) ? Files.readString(file(settings)) : "";
  }

  private static Path file(NightlySettings settings) {
    return RememberedRuns.directory(settings.environment())
        .resolve(RememberedRuns.id(settings.job()) + ".recovery");
  }
}
