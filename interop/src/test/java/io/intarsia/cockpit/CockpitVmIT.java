package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * Manages restore points, and VMs that were created, renamed, moved or deleted since the last run.
 * Each test builds on the earlier ones.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CockpitVmIT {
  private static final String COMMENT = "before <i>the $upgrade";
  private static final String OLD_POINT = "#points [data-key='web@1'] ";
  private static final String NEW_POINT = "#points [data-key='Shop@1'] ";

  @AutoClose private Host host;
  @AutoClose private Page page;

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.err.println(context.getDisplayName() + ": " + failure + "\n" + page.texts("body"));
        throw failure;
      };

  @BeforeAll
  void changeVmsAfterOneRun(@TempDir Path directory) throws IOException {
    host = new Host(Path.of(System.getProperty("intarsia.system")), directory);
    host.awaitBoot();
    Files.copy(Path.of(System.getProperty("intarsia.package")), host.file("/root/intarsia.deb"));
    host.run("dpkg --install /root/intarsia.deb; mount -t tmpfs mirror-disk /mnt");
    Vm.define(host, "web", 2);
    Vm.define(host, "vm2", 1);
    Vm.define(host, "scratch", 1);
    host.run(
        """
        intarsia nightly --set store=/srv/store --set mirror=/mnt/mirror \
          --set vm.scratch.skip=true --set vm.web.freeze=false
        systemctl start intarsia-backup
        virsh undefine scratch; virsh undefine vm2; virsh domrename web Shop
        """);
    Vm.define(host, "vm10", 1);
    Vm.define(host, "moved", 1);
    host.run("hostname kvm2; intarsia --store /srv/store backup moved; hostname kvm1");
    host.run("intarsia --store /srv/store backup Shop --message \"$1\"", COMMENT);
    page = new Page(host, directory);
    page.logIn("admin");
    page.turnOnAdministrativeAccess();
  }

  @AfterEach
  void hasNoScriptErrorsOrInjectedMarkup() {
    assertThat(page.consoleErrors()).isEmpty();
    assertThat(page.texts("i")).isEmpty();
  }

  @Test
  @Order(1)
  void listsVmsThatNeedAttentionFirst() throws IOException {
    assertThat(page.text("#attention")).isEqualTo("2 need attention");
    page.checkLayouts("attention");
    assertThat(page.texts("#vms .name")).containsExactly("vm2", "vm10", "moved", "Shop");
    assertThat(page.text("#summary")).containsPattern("Free space\\s+\\d.* of \\d");
    assertThat(page.text("#summary .offsite")).contains("/mnt/mirror", "Updated");
    page.fill("#vm-filter", "VM deleted");
    assertThat(page.texts("#vms .name")).containsExactly("vm2");
    page.fill("#vm-filter", "");
  }

  @Test
  @Order(2)
  void listsRestorePointsFromBeforeTheRename() {
    page.click("[data-vm=Shop] .name");
    assertThat(page.text(NEW_POINT)).contains(COMMENT, "2.10 MB", "VM was shut off");
    assertThat(page.texts("#points .offsite")).containsExactly("No", "Yes");
    page.click(OLD_POINT + ".restore");
    assertThat(page.find("#restore-point").getDomProperty("value")).isEqualTo("web@1");
    // A dialog's buttons move when its content arrives, so an earlier click could miss.
    awaitNone("#restore .spinner");
    page.click("#restore-close");
    page.click(OLD_POINT + ".files");
    page.awaitText("#files-point", "web@1");
    page.awaitText("#files-notes", "no file listing");
    page.click("#files-close");
  }

  @Test
  @Order(3)
  void protectsDeletesUndeletesAndVerifies() throws IOException {
    page.click(NEW_POINT + ".delete");
    page.checkLayouts("confirm");
    page.click("#confirm-cancel");
    page.click(NEW_POINT + ".protect");
    page.find(NEW_POINT + ".delete:disabled");
    assertThat(page.texts(":focus")).containsExactly("Unprotect");
    confirm(OLD_POINT + ".delete");
    page.awaitText("#deleted", "web@1");
    assertThat(page.texts(OLD_POINT)).isEmpty();
    page.checkLayouts("vm");

    page.click("#deleted .undelete");
    page.click(OLD_POINT + ".verify");
    page.awaitText(".task[data-state=done]", "Verification of web@1");
    page.click(NEW_POINT + ".protect");
    page.find(NEW_POINT + ".delete:enabled");
  }

  @Test
  @Order(4)
  void foldsFinishedTasks() throws IOException {
    page.reload();
    page.find(OLD_POINT);
    page.awaitText("#toggle-tasks", "1 earlier task");
    assertThat(page.texts(".task h2")).containsExactly("Verification of web@1");
    page.checkLayouts("vm-tasks");
    page.click("#toggle-tasks");
    assertThat(page.texts(".task")).hasSize(2);
    page.click("#dismiss-tasks");
    awaitNone(".task");
    assertThat(host.run("ls /run/intarsia-cockpit")).doesNotContain("task");
    page.click("#vm-close");
  }

  @Test
  @Order(5)
  void showsARunThatFoundNoStore() throws IOException {
    host.run("mv /srv/store /srv/away; ! systemctl start intarsia-backup");
    page.awaitText("#problems", "check that its disk is mounted");
    page.checkLayouts("no-store");
    host.run("mv /srv/away /srv/store; systemctl reset-failed intarsia-backup");
    page.awaitText("[data-vm=vm2]", "Backups only");
    page.find("#runs summary").click();
    assertThat(page.text("#runs li:first-child")).contains("Failed", "is missing");
  }

  @Test
  @Order(6)
  void remediesEachEvent() throws IOException {
    confirm("#problems .remove-settings");
    awaitNone(".remove-settings");
    page.click("#problems .rename-settings");
    awaitNone(".rename-settings");
    confirm("[data-vm=vm10] .skip");
    page.awaitText("[data-vm=vm10]", "Skipped");
    confirm("[data-vm=moved] .adopt");
    page.awaitText("[data-vm=moved] .points", "2");
    page.click("[data-vm=vm2] .name");
    confirm("#vm .retire");
    page.awaitText("#vm .health", "Retired");
    page.awaitText("#points", "vm2@1");
    page.click("#vm-close");

    page.click("#back-up-all");
    page.awaitText("#runs summary", "2 succeeded");
    page.checkLayouts("remedied");
    assertThat(page.texts("#attention, #problems .alert")).isEmpty();
    assertThat(page.texts("#vms .name")).containsExactly("moved", "Shop", "vm10", "vm2");
  }

  private void confirm(String button) {
    page.click(button);
    page.click("#confirm-submit");
  }

  private void awaitNone(String selector) {
    Wait.until("the removal of " + selector, () -> page.texts(selector).isEmpty());
  }
}
