package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers the VM of a lost host on a new one, which has only the remote and the recovery key. */
class CockpitRecoveryIT {
  private static final String MIRROR = "far:vms <i>$HOME %n";
  private static final String STORE = "/srv/recovered store";
  private static final String BUCKET_FILES = "find /srv/bucket -printf '%p %s %T@\\n' | sort";
  private static final String NO_TASKS =
      "test -z \"$(systemctl list-units --no-legend 'intarsia-task-*')\"";

  @TempDir Path directory;

  @Test
  void recoversOnANewHost() throws IOException {
    String key;
    try (Host lost = host("lost")) {
      install(lost);
      key = backUp(lost);
    }
    try (Host host = host("new")) {
      install(host);
      Files.copy(directory.resolve("saved.tar"), host.file("/root/saved.tar"));
      host.run("tar -C / -xf /root/saved.tar; hostname kvm2; echo 127.0.0.1 kvm2 >>/etc/hosts");
      try (Page page = new Page(host, directory)) {
        recover(host, page, key);
      }
    }
  }

  private Host host(String name) throws IOException {
    return new Host(property("intarsia.system"), Files.createDirectory(directory.resolve(name)));
  }

  private static Path property(String name) {
    return Path.of(Objects.requireNonNull(System.getProperty(name), name));
  }

  /** Also logs the command line and the environment of the programs that could receive a key. */
  private static void install(Host host) throws IOException {
    host.awaitBoot();
    Files.copy(property("intarsia.package"), host.file("/root/intarsia.deb"));
    host.run(
        """
        dpkg --install /root/intarsia.deb
        sed -i 's/^verify = .*/verify = false/; s/^gc = .*/mirror-verify = false/' /etc/intarsia/nightly.toml
        mkdir -p /srv/bucket /root/.config/rclone
        printf '[far]\\ntype = alias\\nremote = /srv/bucket\\n' >/root/.config/rclone/rclone.conf
        for name in intarsia rclone systemd-run; do
          printf '#!/bin/sh\\n{ echo "$0 $*"; env; } >>/var/log/commands\\nexec /usr/bin/%s "$@"\\n' $name >/usr/local/bin/$name
          chmod +x /usr/local/bin/$name
        done
        """);
  }

  /** Saves the bucket and the disk to compare with, and returns the recovery key. */
  private String backUp(Host lost) throws IOException {
    Vm.define(lost, "web", 8);
    String key =
        lost.run(
            "intarsia nightly --set encrypt=true --set keep-yearly=3 --set \"mirror=$1\" | grep -Eo '[0-9a-f-]{71}'",
            MIRROR);
    lost.run("systemctl start --no-block intarsia-backup");
    awaitJob(lost);
    lost.run("cd /; tar -cf /root/saved.tar srv/bucket root/*-initial.raw");
    Files.copy(lost.file("/root/saved.tar"), directory.resolve("saved.tar"));
    return key;
  }

  private static void awaitJob(Host host) {
    host.await("journalctl -u intarsia-backup | grep -E 'systemd.*(Finished|Failed to start)'");
    assertThat(host.run("systemctl show --value -p Result intarsia-backup"))
        .as("%s", host.run("journalctl -u intarsia-backup"))
        .isEqualTo("success");
  }

  private static void recover(Host host, Page page, String key) throws IOException {
    String bucket = host.run(BUCKET_FILES);
    try {
      page.logIn("admin");
      page.turnOnAdministrativeAccess();
      openMirror(page, key);
      restoreFromMirror(host, page, key);
      downloadAfterCrash(host, page);
      assertThat(host.run(BUCKET_FILES)).isEqualTo(bucket);
      resumeJob(host, page);
    } catch (AssertionError e) {
      throw new AssertionError("failed on this page: " + page.texts("body"), e);
    }
    Vm vm = Vm.find(host, "web");
    vm.assertDiskEquals(vm.initialContent());
    assertThat(host.run("cat /var/log/commands; journalctl --output=export"))
        .contains("/intarsia nightly --set -", "--move-to", "/systemd-run ")
        .doesNotContain(key.substring(0, 8), key.substring(key.length() - 8));
    assertThat(host.run("grep -rlsF $1 /etc /run /root /srv /tmp /var/log || true", key))
        .matches("/etc/intarsia/recovery-\\w+\\.key");
    assertThat(page.consoleErrors()).isEmpty();
    assertThat(page.texts("i")).isEmpty();
  }

  private static void openMirror(Page page, String key) throws IOException {
    page.find("#recover-offer");
    page.checkLayouts("recover-offer");
    page.click("#recover-offer button");
    page.fill("#recover-mirror", key);
    page.fill("#recover-store", STORE);
    page.click("#recover-open");
    assertThat(page.text("#recover-error")).contains("looks like the key").doesNotContain(key);
    page.fill("#recover-mirror", MIRROR);
    page.fill("#recover-key", key);
    page.checkLayouts("recover-dialog");
    page.click("#recover-open");
    assertThat(page.text("#recover")).contains(MIRROR, STORE);
    assertThat(page.text("#problems")).contains("3 yearly");
    page.checkLayouts("recover-steps");
  }

  private static void restoreFromMirror(Host host, Page page, String key) throws IOException {
    page.click("tr[data-vm=web] .restore");
    for (String separator : List.of("-", "", " ")) {
      String typed = key.replace("-", separator);
      page.fill("#restore-name", typed.substring(0, 10));
      page.awaitText("#restore-plan", "finished typing");
      page.find("#restore-name").sendKeys(typed.substring(10));
      page.awaitText("#restore-plan", "looks like a recovery key");
    }
    page.fill("#restore-name", "cafe");
    page.awaitText("#restore-plan", "finished typing");
    page.click("#restore-retry");
    page.awaitText("#restore-plan[data-state=ready]", "cafe");
    page.fill("#restore-name", "web");
    page.awaitText("#restore-plan", "while it runs");
    page.checkLayouts("recover-restore");
    page.click("#restore-submit");
    page.awaitText(".task", "as web");
    host.await(NO_TASKS);
    assertThat(host.run("cat /run/intarsia-cockpit/intarsia-task-*")).endsWith("EXIT_STATUS=0");
    assertThat(Vm.find(host, "web").virsh("domstate")).isEqualTo("running");
    host.run("virsh suspend web; test ! -e \"$1\"", STORE);
  }

  private static void downloadAfterCrash(Host host, Page page) throws IOException {
    host.run("echo RCLONE_BWLIMIT=20k >/etc/default/intarsia-backup");
    page.click("#recover-download");
    host.await("find \"$1/packs\" -type f | grep .", STORE);
    host.run("rm /etc/default/intarsia-backup; systemctl kill --signal=KILL 'intarsia-task-*'");
    host.await(NO_TASKS);
    page.reload();
    page.find("#recover-resume:disabled");
    page.click("#recover-download");
    page.find("#recover-verify:enabled");
    page.checkLayouts("recover-downloaded");
  }

  private static void resumeJob(Host host, Page page) {
    page.click("#recover-confirm");
    page.click("#recover-resume");
    awaitJob(host);
    page.find("#job");
    assertThat(page.texts("#recover, #recover-offer")).isEmpty();
    host.run("systemctl is-enabled intarsia-backup.timer; virsh destroy web");
    host.run("intarsia --store \"$1\" --key-file /etc/intarsia/*.key verify web@2", MIRROR);
  }
}
