package io.intarsia.backup.take;

import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.history.VersionSummary;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Marks a backup that was made by hand. As part of the message, it reaches every copy. */
public final class ManualMark {
  static final String TEXT = ", manual";

  private static final Pattern BEFORE_COMMENT =
      Pattern.compile(BackupRun.MESSAGE + ".+?, (?:while it was off|with frozen|crash-)[^:]*");

  private ManualMark() {}

  public static boolean isOn(VersionSummary version) {
    Matcher start = BEFORE_COMMENT.matcher(String.valueOf(version.message()));
    return start.lookingAt() && start.group().endsWith(TEXT);
  }
}
