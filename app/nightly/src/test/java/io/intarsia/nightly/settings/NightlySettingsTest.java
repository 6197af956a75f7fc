package io.intarsia.nightly.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.checkin.plan.Junk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NightlySettingsTest {
  private static final Vm DB = new Vm("1", "db");
  private static final Vm WEB = new Vm("2", "web.example.org");
  private static final Vm WINDOWS = new Vm("3", "Windows 11");
  private static final String OPTIONS = "INTARSIA_BACKUP_OPTIONS";

  @TempDir Path home;

  private NightlySettings read(String toml, String variables, Map<String, String> environment)
      throws IOException {
    NightlySettings settings =
        new NightlySettings(
            Files.writeString(home.resolve("nightly.toml"), toml),
            Files.writeString(home.resolve("variables"), variables),
            environment);
    settings.checkVms(List.of(DB, WEB, WINDOWS), Set.of());
    return settings;
  }

  private static void assertUsualPolicy(NightlySettings settings) {
    assertThat(settings.problems()).isEmpty();
    assertThat(settings.retentionText(WEB)).isEqualTo("7 daily, 4 weekly");
    assertThat(settings.retentionText(DB)).isEqualTo("30 daily");
    assertThat(settings.get(Key.CHECKPOINT, DB)).isEqualTo("yes");
    assertThat(settings.isOn(Key.FREEZE, WINDOWS)).isFalse();
    assertThat(settings.isOn(Key.FREEZE, DB)).isTrue();
  }

  @Test
  void aVmsTableOverridesTheGeneralSettings() throws IOException {
    NightlySettings settings =
        read(
            """
            keep-daily = 7
            KEEP_WEEKLY = "4"  # a month
            before-job = '''
            # wake the NAS
            mount /mnt'''
            [vm.db]
            keep-daily = 30
            checkpoint = true
            exclude-disks = [
              "vdb",
              "vdc",
            ]
            [vm."Windows 11"]
            freeze = false
            [vm.web.example.org]
            skip = true
            """,
            "",
            Map.of());

    assertUsualPolicy(settings);
    assertThat(settings.list(Key.EXCLUDE_DISKS, DB)).containsExactly("vdb", "vdc");
    assertThat(settings.isOn(Key.SKIP, WEB)).isTrue();
    assertThat(settings.get(Key.BEFORE_JOB)).isEqualTo("# wake the NAS\nmount /mnt");
  }

  @Test
  void aVmCanKeepTheSwapSpaceThatOthersDrop() throws IOException {
    NightlySettings settings =
        read("drop = ['swap', 'pagefile']\n[vm.db]\ndrop = []", "", Map.of());
    assertThat(settings.of(WEB).drop()).containsExactly(Junk.SWAP, Junk.PAGEFILE);
    assertThat(settings.of(DB).drop()).isEmpty();
  }

  @Test
  void keepsAllVersionsByDefault() throws IOException {
    NightlySettings settings = read("", "", Map.of());

    assertThat(settings.retentionText(DB)).isEqualTo("all");
    assertThat(settings.isOn(Key.GC)).isFalse();
    assertThat(settings.get(Key.VERIFY)).isEqualTo("5%");
  }

  @Test
  void everyLineOfThePackagedFileIsValidOnceUncommented() throws IOException {
    String sample = Files.readString(Path.of("../cli/src/package/nightly.toml"));
    assertThat(read(sample, "", Map.of()).retentionText(DB))
        .isEqualTo("7 daily, 4 weekly, 6 monthly");

    NightlySettings all = read(sample.replaceAll("(?m)^#(?=\\S)", ""), "", Map.of());
    assertThat(all.problems()).isEmpty();
    assertThat(all.warnings()).containsExactly("there is no VM 'test' to skip");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          keep-dayly = 7                | 2 | did you mean 'keep-daily'
          keep-weekly = -1              | 2 | expected a whole number
          keep-last = 5                 | 2 | already set on line 1
          gc = Yes                      | 2 | invalid TOML
          gc = "perhaps"                | 2 | expected true or false
          timeout = "24h"               | 2 | at most 23h
          hook-timeout = 300            | 2 | a number and a unit
          time-zone = "Berlin"          | 2 | not a time zone
          webhook = "hooks/sesame"      | 2 | invalid URL
          before-job = "mount sesame    | 2 | invalid TOML
          mirror = "~/mirror"           | 2 | expected an absolute path
          push = "offsite"              | 2 | expected an absolute path
          [vm.db];scratch = "a:b"       | 3 | expected an absolute path
          [vm.bd]                       | 2 | there is no VM 'bd'
          [vm.db;skip = true            | 2 | invalid table
          [db];skip = true              | 2 | invalid table
          [vm.db];gc = true             | 3 | move it above
          """)
  void reportsAnInvalidSettingByLineAndSuspendsRetention(String lines, int line, String reason)
      throws IOException {
    NightlySettings settings = read("keep-last = 1\n" + lines.replace(';', '\n'), "", Map.of());

    assertThat(settings.problems())
        .singleElement()
        .asString()
        .startsWith(home.resolve("nightly.toml") + ":" + line + ": ")
        .contains(reason)
        .doesNotContain("sesame");
    assertThat(settings.retention(WEB).last()).isZero();
    assertThat(settings.isOn(Key.SKIP, DB)).isFalse();
  }

  @Test
  void recoversTheStoreAndLaterLinesAfterASyntaxError() throws IOException {
    NightlySettings settings =
        read("store = /srv/vm backups # NAS\nmail = ['a@example.org\njobs = 3\n", "", Map.of());

    assertThat(settings.problems()).hasSize(2);
    assertThat(settings.get(Key.STORE)).isEqualTo("/srv/vm backups");
    assertThat(settings.get(Key.JOBS)).isEqualTo("3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Yes", "true", "yes # comment", "\"yes\" # it's on", " 'ON' \r", "1"})
  void acceptsCommonSpellingsOfBooleans(String value) throws IOException {
    for (NightlySettings settings :
        List.of(
            read("", "INTARSIA_BACKUP_GC =" + value + "\n", Map.of()),
            read("", "export intarsia_backup_gc=" + value, Map.of()),
            read("", "", Map.of("INTARSIA_BACKUP_GC", value)))) {
      assertThat(settings.problems()).isEmpty();
      assertThat(settings.isOn(Key.GC)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--keep-daily 7 --keep-weekly=4 --set db:keep-daily=30,checkpoint=yes --set 'Windows 11:freeze=no'",
        "--keep-daily 7\r\n#  --set web:skip=yes, it's slow\r\n --keep-weekly 4 # a month\r\n"
            + " --set db:keep-daily=30, checkpoint=Yes\r\n --set 'Windows 11: freeze = no'\r\n",
        "--Keep-Daily 7 --keep-weekly 4 --set db: keep-daily=30 ,checkpoint=true --set Windows\\ 11:freeze=no",
      })
  void optionsReadTheSameFromTheFileAndFromSystemd(String value) throws IOException {
    String file = OPTIONS + "=\"" + value + "\" # policy\n";
    Map<String, String> fromSystemd = Map.of(OPTIONS, value + "# policy");

    assertUsualPolicy(read("", file, Map.of()));
    assertUsualPolicy(read("", "", fromSystemd));
    assertUsualPolicy(read("", file, fromSystemd));
  }

  @Test
  void aCommentAmongContinuedLinesDoesNotHideThoseAfterIt() throws IOException {
    String value = "--keep-daily 7 \\\n # --exclude db \\\n --keep-weekly 4";
    Map<String, String> joined = Map.of(OPTIONS, value.replace("\\\n", ""));

    assertThat(read("", OPTIONS + "=\"" + value + "\"\n", joined).retentionText(DB))
        .isEqualTo("7 daily, 4 weekly");
    assertThat(read("", "", joined).problems()).singleElement().asString().contains("comment");
  }

  @Test
  void reportsAnInvalidVariableByLineEvenIfSystemdPassesIt() throws IOException {
    String value = "--keep-last 1\n  --set bd:keep-last=9\n  --keep-dayly 3";
    NightlySettings settings =
        read(
            "",
            "# policy\n" + OPTIONS + "=\"" + value + "\"\n--keep-weekly 4\nINTARSIA_BACKUP_CG=no\n",
            Map.of(OPTIONS, value, "INTARSIA_BACKUP_VERIFY", "lots"));

    assertThat(settings.problems())
        .map(problem -> problem.replace(home + "/", "").split(": ", 2)[0])
        .containsExactlyInAnyOrder(
            "variables:3", "variables:4", "variables:5", "variables:6", "$INTARSIA_BACKUP_VERIFY");
  }

  @Test
  void mapsTheRemainingVariablesToSettings() throws IOException {
    Path file = home.resolve("latin1");
    Files.writeString(
        file,
        """
        # Größe
        INTARSIA_STORE=/srv/backups  # NAS
        INTARSIA_TOKEN=sesame
        INTARSIA_BACKUP_OPTIONS="--exclude db:vdb --exclude 'Windows 11' --key-file /k --no-checkpoint"
        INTARSIA_BACKUP_PRE_COMMAND='logger "#1 $INTARSIA_VM"' # log it
        INTARSIA_BACKUP_PUSH=ssh://vault@far.test/srv
        INTARSIA_BACKUP_PUSH_OPTIONS="--keep-monthly 12 --limit-rate 20MB --from-key-file /f"
        INTARSIA_BACKUP_TEST_BOOT=15 %
        INTARSIA_BACKUP_TEST_BOOT_OPTIONS="--timeout 300 --memory 4GiB --no-kvm"
        INTARSIA_BACKUP_VERIFY=No
        """
            .replace("\n", "\r\n"),
        StandardCharsets.ISO_8859_1);
    NightlySettings settings = new NightlySettings(home.resolve("missing"), file, Map.of());

    assertThat(settings.problems()).isEmpty();
    assertThat(settings.environment()).containsEntry("INTARSIA_TOKEN", "sesame");
    assertThat(
            settings.inForce(true).stream()
                .collect(Collectors.toMap(Setting::name, Setting::value)))
        .containsEntry("store", "/srv/backups")
        .containsEntry("vm.db.exclude-disks", "vdb")
        .containsEntry("vm.Windows 11.skip", "yes")
        .containsEntry("key-file", "/k")
        .containsEntry("checkpoint", "no")
        .containsEntry("pre-command", "logger \"#1 $INTARSIA_VM\"")
        .containsEntry("push-keep-monthly", "12")
        .containsEntry("push-limit-rate", "20MB")
        .containsEntry("push-key-file", "/f")
        .containsEntry("test-boot", "15%")
        .containsEntry("test-boot-timeout", "5m")
        .containsEntry("test-boot-memory", "4GiB")
        .containsEntry("test-boot-kvm", "no")
        .containsEntry("verify", "no");
  }

  @Test
  void aVariableOverridesTheFileUnlessTheFileRetainsMore() throws IOException {
    NightlySettings settings =
        read(
            "gc = true\nkeep-daily = 30\nkeep-weekly = 1\n",
            "INTARSIA_BACKUP_GC=no\n" + OPTIONS + "='--keep-daily 7 --keep-weekly 4'",
            Map.of());

    assertThat(settings.isOn(Key.GC)).isFalse();
    assertThat(settings.retentionText(DB)).isEqualTo("30 daily, 4 weekly");
    assertThat(settings.warnings()).hasSize(3);
  }
}
