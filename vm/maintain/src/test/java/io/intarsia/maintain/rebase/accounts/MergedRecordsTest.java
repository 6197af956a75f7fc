package io.intarsia.maintain.rebase.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Merges record files, such as {@code /etc/passwd}, that both sides changed. */
class MergedRecordsTest {
  private static RecordFile.Merged merge(String path, String common, String ours, String theirs) {
    return Objects.requireNonNull(RecordFile.of(path)).merge(common, ours, theirs, false);
  }

  private static Map<Long, Long> numbers(String common, String ours, String theirs) {
    return AccountNumbers.of(common, ours, theirs).theirs();
  }

  @Test
  void keepsTheRecordChangesOfBothSides() {
    RecordFile.Merged merged =
        merge(
            "/var/lib/dpkg/statoverride",
            "root a 0755 /a\nroot b 0755 /b\nroot c 0755 /gone\n",
            "root a 0700 /a\nroot b 0755 /b\nroot c 0755 /gone\nroot d 0700 /ours\n",
            "root a 0755 /a\nroot b 0711 /b\nroot e 0700 /theirs\n");
    assertThat(merged.text())
        .isEqualTo("root a 0700 /a\nroot b 0711 /b\nroot d 0700 /ours\nroot e 0700 /theirs\n");
    assertThat(merged.conflicts()).isEmpty();
  }

  @Test
  void keepsTheImagesRecordInAConflict() {
    RecordFile.Merged merged =
        merge("/etc/passwd", "a:x:1:1:::/bin/sh\n", "a:x:1:1:::/bin/a\n", "a:x:1:1:::/bin/b\n");
    assertThat(merged.text()).isEqualTo("a:x:1:1:::/bin/a\n");
    assertThat(merged.conflicts()).containsExactly("a");
  }

  @Test
  void mergesGroupMembers() {
    RecordFile.Merged merged =
        merge("/etc/group", "adm:x:4:old,root\n", "adm:x:4:old,root,web\n", "adm:x:4:root,log\n");
    assertThat(merged.text()).isEqualTo("adm:x:4:root,web,log\n");
    assertThat(merged.conflicts()).isEmpty();
  }

  @Test
  void prefersTheImagesAccountIfBothSidesAddedIt() {
    assertThat(merge("/etc/shadow", "", "web:$y$ours:20000::::::\n", "web:!:19000::::::\n").text())
        .isEqualTo("web:$y$ours:20000::::::\n");
    assertThat(merge("/etc/group", "", "docker:x:105:alice\n", "docker:x:105:bob\n").text())
        .isEqualTo("docker:x:105:alice,bob\n");
  }

  @Test
  void assignsAFreeIdToANewUser() {
    String ours = "root:x:0:0::/:\nweb:x:100:100::/:\nlog:x:102:100::/:\n";
    String theirs = "root:x:0:0::/:\nlog:x:100:100::/:\nmail:x:102:100::/:\n";
    Accounts accounts = new Accounts(numbers("root:x:0:0::/:\n", ours, theirs), Map.of(100L, 7L));
    assertThat(accounts.renumber("/etc/passwd", theirs))
        .isEqualTo("root:x:0:0::/:\nlog:x:102:7::/:\nmail:x:101:7::/:\n");
  }

  @Test
  void keepsTheIdOfARenamedAccount() {
    String before = "www:x:1001:1001::/:\n";
    assertThat(numbers(before, before, "web:x:1001:1001::/:\n")).isEmpty();
    assertThat(numbers(before, "web:x:1001:1001::/:\n", before)).isEmpty();
  }

  @Test
  void keepsIdsThatSeveralAccountsShare() {
    String before = "root:x:0:0::/:\n";
    String theirs = before + "rescue:x:0:0::/:\nweb:x:0:0::/:\n";
    assertThat(numbers(before, before + "web:x:101:101::/:\n", theirs)).isEmpty();
  }
}
