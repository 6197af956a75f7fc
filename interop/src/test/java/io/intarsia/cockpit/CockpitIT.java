package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows an administrator from a newly installed package to a rollback. Each test builds on the
 * earlier ones. The suffix IT keeps the class out of {@code ./check}; {@code ./check --full
 * cockpit} runs it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CockpitIT {
  /** Has a meaning in HTML, TOML, shells and systemd. */
  private static final String HOSTILE = "\"a\" <i>b's $HOME ${X} %n";

  private static final String SETTINGS = "/etc/intarsia/nightly.toml";
  private static final String STORE = "/srv/store " + HOSTILE;
  private static final String MIRROR = "/mnt/mirror " + HOSTILE;
  private static final String TASK = "#tasks .task:first-child";
  private static final String RUNNING_UNITS = "systemctl list-units --no-legend 'intarsia-task-*'";

  @AutoClose private Host host;
  @AutoClose private Page page;
  private Vm vm;
  private Vm retired;
  private Vm skipped;

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.err.println(context.getDisplayName() + ": " + failure + "\n" + page.texts("body"));
        System.err.println(host.run("journalctl --no-pager --lines=20 --unit='intarsia*'"));
        host.run(
            "touch /root/proceed; systemctl stop intarsia-backup 'intarsia-task-*'; rm -f /run/intarsia-cockpit/*");
        page.open("");
        throw failure;
      };

  @BeforeAll
  void installPackage(@TempDir Path directory) throws IOException {
    host = new Host(property("intarsia.system"), directory);
    host.awaitBoot();
    Files.copy(property("intarsia.package"), host.file("/root/intarsia.deb"));
    host.run("dpkg --install /root/intarsia.deb");
    host.run("mount -t tmpfs mirror-disk /mnt");
    vm = Vm.define(host, "-web " + HOSTILE, 32);
    vm.virsh("start --paused");
    retired = Vm.define(host, "retired", 1);
    skipped = Vm.define(host, "-test.1 " + HOSTILE, 1);
    page = new Page(host, directory);
  }

  @AfterEach
  void hasNoScriptErrorsOrInjectedMarkup() {
    assertThat(page.consoleErrors()).isEmpty();
    assertThat(page.texts("i")).isEmpty();
  }

  @Test
  @Order(1)
  void offersNothingWithoutAdministrativeAccess() throws IOException {
    for (String user : new String[] {"viewer", "admin"}) {
      page.logIn(user);
      page.awaitText("#no-access", "Administrative access is required");
      assertThat(page.texts("button, input")).isEmpty();
    }
    host.run("cmp $1 /usr/lib/intarsia/nightly.toml; test ! -e /var/lib/intarsia", SETTINGS);
    page.checkLayouts("no-access");
  }

  @Test
  @Order(2)
  void setsUpStoreMirrorAndMailInOneForm() throws IOException {
    String comments = host.run("grep '^# ' $1", SETTINGS);
    page.turnOnAdministrativeAccess();
    page.fill("#store", STORE);
    page.click("#encrypt");
    // The timer must not fire during the test.
    String time = host.run("date --date=12hours +%H:30");
    page.fill("#time", time);
    page.fill("#keep-last", "10");
    page.click("#included input" + named(skipped));
    page.click("#add-mirror");
    page.fill("#mirror input", MIRROR);
    page.fill("#mail", "ops@example.org");
    page.click("#notify option[value=always]");
    page.checkLayouts("setup");
    page.click("#test");
    host.run("printf %s \"$1\" >/root/recovery-key", page.text("#recovery-key"));
    page.checkLayouts("recovery-key");
    assertThat(page.confirmsLeaving()).isTrue();
    page.click("#recovery-close");

    assertThat(page.text("#checks [data-status=ok]")).contains(STORE, MIRROR, "mail");
    assertThat(page.text("#checks [data-status=warning]")).contains("shares a disk");
    assertThat(page.texts("#checks [data-status=failed]")).isEmpty();
    assertThat(page.confirmsLeaving()).isFalse();
    assertThat(takeMail()).contains("RCPT TO:<ops@example.org>", "Test notification");
    host.run("systemctl is-enabled $1; systemctl is-active $1", "intarsia-backup.timer");
    assertThat(host.run("systemctl show -p TimersCalendar intarsia-backup.timer"))
        .contains(time)
        .hasLineCount(1);
    assertThat(host.run("grep '^# ' $1", SETTINGS)).isEqualTo(comments);
    assertThat(settings()).contains("\ngc = true\n", "\nkeep-last = 10\n");
    assertThat(host.run("stat -c %a $1", SETTINGS)).isEqualTo("600");
    page.click("#settings-close");
  }

  @Test
  @Order(3)
  void refusesInvalidSettings() throws IOException {
    String before = settings();
    page.click("#open-settings");
    page.fill("#mail", "other@example.org");
    page.fill("#keep-daily", HOSTILE);
    page.click("#save");
    assertThat(page.text("#settings-error")).contains("keep-daily");
    assertThat(settings()).isEqualTo(before);
    page.checkLayouts("invalid-settings");
    page.click("#settings-close");
    page.click("#discard-confirm");
  }

  @Test
  @Order(4)
  void connectsToSshDestination() throws IOException {
    page.click("#open-settings");
    page.click("#add-push");
    page.fill("#push input", "ssh://vault@offsite/home/vault/store");
    page.click("#test");
    assertThat(host.run("ssh-keyscan offsite | ssh-keygen -lf -").split(" "))
        .contains(page.text("#ssh-fingerprint"));
    page.checkLayouts("ssh");
    page.click("#ssh-accept");
    page.find("#ssh-known");
    String init = page.text("#ssh-init");
    String authorizedKey = page.text("#ssh-line");
    page.click("#ssh-close");
    assertThat(page.text("#checks [data-status=failed]"))
        .contains("offsite", "authorized_keys", "Save and show keys");
    page.checkLayouts("test-results");

    assertThat(authorizedKey).contains("--append-only");
    host.run("runuser -l vault -c \"$1\"", init);
    host.run(
        "printf '%s\\n' \"$1\" | runuser -l vault -c 'umask 077; mkdir .ssh; cat >.ssh/authorized_keys'",
        authorizedKey);
    page.click("#test");
    assertThat(page.text("#checks [data-status=ok]")).contains("offsite");
    page.click("#settings-close");
  }

  @Test
  @Order(5)
  void nightlyServiceUsesTheSettings() throws IOException {
    takeMail();
    host.run("systemctl start intarsia-backup.service");
    assertThat(takeMail()).contains("RCPT TO:<ops@example.org>", "retired");
    host.run(
        "intarsia --store \"$1\" --key-file /root/recovery-key checkout retired /root/mirrored.raw",
        MIRROR);
    host.run("cmp /root/mirrored.raw $1", retired.initialContent());
    host.run(
        "runuser -l vault -c 'intarsia --store store --key-file intarsia.key checkout retired pushed.raw'");
    host.run("cmp /home/vault/pushed.raw $1", retired.initialContent());

    retired.virsh("undefine");
    page.reload();
    page.awaitText(row(retired), "Backups only");
    assertThat(page.texts("#vms .name"))
        .containsExactlyInAnyOrder(vm.name(), retired.name(), skipped.name());
    assertThat(page.text("#summary")).contains("Succeeded", STORE, MIRROR);
    assertThat(page.text(row(vm) + ".points")).isEqualTo("1");
    assertThat(page.text(row(skipped) + ".points")).isEqualTo("0");
    page.checkLayouts("overview");
  }

  @Test
  @Order(6)
  void showsWhyBackupFailed() throws IOException {
    host.run("printf '%s\\n' \"$1\" >/root/message", "locked by " + HOSTILE);
    configureVm("pre-command = 'cat /root/message; exit 2'");
    page.click(row(vm) + ".back-up");
    assertThat(awaitTask("failed")).contains("locked by " + HOSTILE);
    page.awaitText(row(vm) + ".health", "Failed");
    page.checkLayouts("failed");
    dismissTask();
  }

  @Test
  @Order(7)
  void cancelsBackup() throws IOException {
    configureVm("limit-rate = '100kB'\npost-command = 'touch /root/released'");
    vm.write("-P 7 1M 24M");
    page.click(row(vm) + ".back-up");
    page.find(TASK + " progress[value]");
    assertThat(vm.virsh("domjobinfo")).contains("Backup");
    page.click(TASK + " .cancel");
    awaitTask("cancelled");
    assertThat(vm.virsh("domjobinfo")).matches("Job type: +None");
    assertThat(vm.virsh("domstate")).isEqualTo("paused");
    assertThat(host.file("/root/released")).exists();
    page.checkLayouts("cancelled");
    dismissTask();
  }

  @Test
  @Order(8)
  void backupOutlivesReloadAndSession() throws IOException {
    configureVm(
        "limit-rate = '2MB'\npost-command = 'until [ -e /root/proceed ]; do sleep 1; done'");
    host.run("rm -f /root/proceed");
    vm.write("-P 8 30M 64k");
    page.click(row(vm) + ".back-up");
    page.find(TASK + " progress[value]");
    page.reload();
    page.awaitText(TASK + "[data-state=running]", vm.name());
    page.checkLayouts("running");
    host.run("loginctl terminate-user admin");
    host.await("! pgrep --uid admin");
    page.logIn("admin");
    page.awaitText(TASK + "[data-state=running]", vm.name());
    assertThat(host.run(RUNNING_UNITS)).hasLineCount(1);
    host.run("touch /root/proceed");
    awaitTask("done");
    page.awaitText(row(vm) + ".health", "Backed up");
    assertThat(page.text(row(vm) + ".points")).isEqualTo("2");
    dismissTask();
  }

  @Test
  @Order(9)
  void restoresBesideTheOriginal() throws IOException {
    String name = "-copy " + HOSTILE;
    String directory = "/srv/disks " + HOSTILE;
    host.run("mkdir -m 755 \"$1\"", directory);
    page.click(row(vm) + ".restore");
    page.fill("#restore-name", name);
    page.fill("#restore-directory", directory);
    assertThat(awaitPlan("ready")).contains(name, directory);
    page.checkLayouts("restore");
    page.click("#restore-submit");
    awaitTask("done");

    Vm copy = Vm.find(host, name);
    assertThat(copy.virsh("domstate")).isEqualTo("running");
    assertThat(vm.virsh("domstate")).isEqualTo("paused");
    assertThat(copy.disk()).startsWith(directory + "/");
    copy.virsh("destroy");
    copy.assertDiskEquals(vm.writtenContent());
    page.find(row(copy));
    page.checkLayouts("restored");
    dismissTask();
  }

  @Test
  @Order(10)
  void rollsBackOnceTheNameIsTyped() throws IOException {
    page.click(row(vm) + ".restore");
    page.click("#restore-point option:last-child");
    page.click("#restore-replace");
    assertThat(awaitPlan("refused")).contains(vm.name(), "shut");
    page.checkLayouts("rollback-refused");
    vm.virsh("destroy");
    page.click("#restore-retry");
    assertThat(awaitPlan("ready")).contains(vm.disk());
    page.fill("#restore-confirm", "-web\n");
    assertThat(page.find("#restore-submit").isEnabled()).isFalse();
    vm.assertDiskEquals(vm.writtenContent());

    page.fill("#restore-confirm", vm.name());
    page.checkLayouts("rollback");
    page.click("#restore-submit");
    awaitTask("done");
    vm.assertDiskEquals(vm.initialContent());
    page.checkLayouts("rolled-back");
    dismissTask();
  }

  @Test
  @Order(11)
  void restoresVmThatExistsOnlyAsBackups() {
    host.run("rm /var/lib/libvirt/images/$1.qcow2", retired.uuid());
    page.open("#/?restore=" + retired.uuid()); // as the web UI links to it
    page.click("#restore-start");
    awaitPlan("ready");
    page.click("#restore-submit");
    awaitTask("done");
    retired.assertDiskEquals(retired.initialContent());
    dismissTask();
  }

  @Test
  @Order(12)
  void keepsMailPasswordInPrivateFile() {
    String password = "secret " + HOSTILE;
    page.click("#open-settings");
    page.fill("#smtp-user", "ops@example.org");
    page.fill("#smtp-password", password);
    page.click("#save");
    page.find("#overview");
    String file = host.run("grep -rlF \"$1\" /etc/intarsia", password);
    assertThat(host.run("stat -c '%U %a' \"$1\"", file)).isEqualTo("root 600");
    assertThat(settings()).contains(file);
    assertThat(host.run("journalctl --all --output=verbose"))
        .doesNotContain(password, host.run("cat /root/recovery-key"));
  }

  @Test
  @Order(13)
  void doesNotOverwriteAnotherAdministratorsChange() {
    page.click("#open-settings");
    page.fill("#keep-last", "11");
    host.run("sed -i 's/^keep-last = 10$/keep-last = 30/' $1", SETTINGS);
    page.click("#save");
    assertThat(page.text("#settings-error")).contains("changed elsewhere: keep-last");
    assertThat(settings()).contains("\nkeep-last = 30\n");
    page.click("#settings-close");
    page.click("#discard-confirm");
  }

  @Test
  @Order(14)
  void startsFollowsAndCancelsTheService() throws IOException {
    configureVm("pre-command = 'sleep 600'");
    page.click("#back-up-all");
    page.awaitText("#job-steps", "backup ");
    assertThat(host.run("systemctl show -P ActiveState intarsia-backup")).isEqualTo("activating");
    assertThat(page.texts(".back-up:enabled")).isEmpty();
    page.checkLayouts("job");
    page.click("#cancel-job");
    page.awaitText("#summary", "Stopped");
    page.find("#back-up-all:enabled");
    host.await("test $(systemctl show -P ActiveState intarsia-backup) = inactive");
    assertThat(page.texts("#vms .badge")).contains("Backed up").doesNotContain("Failed");
  }

  /** Replaces the VM's table at the end of the file, as an administrator would in an editor. */
  private void configureVm(String lines) {
    host.run(
        "sed -i \"/^.vm.$2/,\\$d\" $1; printf '[vm.%s]\\n%s\\n' $2 \"$3\" >>$1",
        SETTINGS, vm.uuid(), lines);
  }

  private String settings() {
    return host.run("cat $1", SETTINGS);
  }

  private String takeMail() {
    return host.run("cat $1; rm $1", "/var/mail/sink");
  }

  /** Waits until the task has ended and its unit is gone, and returns the text of its card. */
  private String awaitTask(String expectedState) {
    page.find(TASK + " .dismiss");
    Wait.until("the end of the unit", () -> host.run(RUNNING_UNITS).isEmpty());
    return textInState(TASK, expectedState);
  }

  private void dismissTask() {
    page.click(TASK + " .dismiss");
    Wait.until("the removal of the task", () -> page.texts(TASK).isEmpty());
  }

  private String awaitPlan(String expectedState) {
    return textInState("#restore-plan:not([data-state=loading])", expectedState);
  }

  private String textInState(String selector, String expectedState) {
    String text = page.text(selector);
    assertThat(page.find(selector).getDomAttribute("data-state"))
        .as("%s", text)
        .isEqualTo(expectedState);
    return text;
  }

  private static String row(Vm vm) {
    return "#vms tr" + named(vm) + " ";
  }

  private static String named(Vm vm) {
    return "[data-vm='" + vm.name().replace("'", "\\'") + "']";
  }

  private static Path property(String name) {
    return Path.of(Objects.requireNonNull(System.getProperty(name), "-D" + name + " is required"));
  }
}
