package io.intarsia.library.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.backup.BackupDescription.Consistency;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupDescriptionTest {
  /** Stores hold these messages, and older releases parse them. Never change a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup of the VM web                                                      |        | false | ''
          backup of the VM web, while it was off                                    | OFF    | false | ''
          backup of the VM web, with frozen file systems                            | FROZEN | false | ''
          backup of the VM web, crash-consistent (file systems not frozen)          | CRASH  | false | ''
          backup of the VM web, crash-consistent (the VM has a saved state)         | SAVED  | false | ''
          backup of the VM web, with frozen file systems: before the upgrade        | FROZEN | false | before the upgrade
          backup of the VM web, crash-consistent (the VM has a saved state), manual | SAVED  | true  | ''
          backup of the VM web, while it was off, manual: second try                | OFF    | true  | second try
          """)
  void keepsTheReleasedWordings(
      String message, @Nullable Consistency consistency, boolean isManual, String comment) {
    var description = new BackupDescription("web", consistency, isManual, comment);
    assertThat(description.message()).isEqualTo(message);
    assertThat(BackupDescription.parse(message)).contains(description);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "db, off site", "a, crash-test: 2", "a, manual", "(.*"})
  void namesAndCommentsDoNotChangeTheFacts(String vm) {
    for (String comment : List.of("", ", manual", "a: b\nc", "x, while it was off, manual")) {
      for (Consistency consistency : Consistency.values()) {
        for (boolean isManual : List.of(false, true)) {
          var description = new BackupDescription(vm, consistency, isManual, comment);
          assertThat(BackupDescription.parse(description.message())).contains(description);
        }
      }
    }
  }

  @Test
  void anUnknownConsistencyDoesNotHideAManualBackup() {
    assertThat(BackupDescription.parse("backup of the VM web, paused, manual: x"))
        .contains(new BackupDescription("web", null, true, "x"));
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"backup of the VM ", "not a backup of the VM web, while it was off"})
  void ignoresOtherMessages(@Nullable String message) {
    assertThat(BackupDescription.parse(message)).isEmpty();
  }
}
