package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.Omission.Cause;
import io.intarsia.interop.Cli;
import io.intarsia.interop.GapChannels;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.Systems;
import io.intarsia.maintain.update.KnownPlans;
import io.intarsia.maintain.update.PackageUpdate;
import io.intarsia.maintain.update.UpdateRequest;
import io.intarsia.maintain.update.UpdateResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates small systems with their real package manager. */
@Tag("root")
@Tag("slow")
class PackageUpdateTest {
  private final Path directory;
  private final Cli cli;
  private final AptMirror mirror;
  private final Set<String> withdrawn = new HashSet<>();
  private boolean isSecurityOnly;
  private List<Bind> binds = List.of();
  private Duration timeout = Duration.ofMinutes(10);

  PackageUpdateTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    cli = Cli.create(directory.resolve("store"));
    mirror = new AptMirror(directory);
  }

  @BeforeEach
  void requireRoot() {
    Kernel.required();
  }

  @AfterEach
  void stop() {
    mirror.close();
  }

  @Test
  void installsUpdatesAndKeepsTheChoicesOfTheUser() throws IOException {
    for (String version : new String[] {"1", "2"}) {
      mirror.publishWith("echo $version >etc/app; echo /etc/app >DEBIAN/conffiles", "app", version);
      mirror.publish("held", version);
      mirror.publish("library", version);
      mirror.publishKernel(8 + Integer.parseInt(version));
    }
    mirror.publish("own", "1");
    mirror.publish("library", "3", "Conflicts: own");
    checkIn(
        "echo mine >etc/app; echo held hold | dpkg --root=$PWD --set-selections",
        "app_1 held_1 library_1 own_1 linux-image-amd64_9 linux-image-6.1.0-9-amd64_9");

    UpdateResult declined = update("base", false);
    assertThat(declined.version()).isNull();
    assertThat(declined.pending())
        .containsExactly(
            "app 2",
            "linux-image-6.1.0-10-amd64 10",
            "linux-image-6.1.0-9-amd64 removed",
            "linux-image-amd64 10");
    assertThat(declined.omissions()).containsExactly(new Omission(Cause.KEPT_BACK, "library"));

    assertThat(update("base", true).pending()).isEqualTo(declined.pending());
    assertThat(AptMirror.installed(cli, "base@2"))
        .containsExactly(
            "app 2",
            "held 1",
            "library 1",
            "linux-image-6.1.0-10-amd64 10",
            "linux-image-amd64 10",
            "own 1");
    assertThat(text("cat", "base@2:/etc/app")).isEqualTo("mine\n");
    assertNoLeftovers("base");

    assertThat(update("base", true).pending()).isEmpty();
    assertThat(cli.json("versions", "base")).hasSize(2);
  }

  @Test
  void keepsKernelsThatAreHeldNeededChosenOrOfAnotherFlavor() throws IOException {
    for (int number = 1; number <= 5; number++) {
      mirror.publishKernel(number);
    }
    mirror.publish("driver", "1", "Depends: linux-image-6.1.0-2-amd64");
    mirror.publish("linux-image-6.1.0-1-rt-amd64", "1");
    mirror.publish("linux-headers-6.1.0-4-common", "1");
    mirror.publish("linux-headers-6.1.0-4-amd64", "1", "Depends: linux-headers-6.1.0-4-common");
    checkIn(
        """
        echo linux-image-6.1.0-1-amd64 hold | dpkg --root=$PWD --set-selections
        mkdir etc/default; echo 'GRUB_DEFAULT="1>Linux 6.1.0-3-amd64"' >etc/default/grub
        """,
        "driver_1 linux-image-amd64_5 $(basename -s .deb mirror/linux-*-6.1.*)");

    assertThat(update("base", true).pending())
        .containsExactly(
            "linux-headers-6.1.0-4-amd64 removed",
            "linux-headers-6.1.0-4-common removed",
            "linux-image-6.1.0-4-amd64 removed");
    assertThat(AptMirror.installed(cli, "base@2")).hasSize(7).noneMatch(it -> it.contains("-4-"));
  }

  @Test
  void anOnlineRebaseFollowsWithPairedPackagesAndLeavesNothingBehind() throws IOException {
    for (int number = 1; number <= 2; number++) {
      mirror.publish("tools", "" + number, "Depends: libdemo (= " + number + ")");
      mirror.publishKernel(number);
    }
    mirror.publishWith("mkdir -p etc/ssh usr/sbin; touch usr/sbin/sshd", "libdemo", "1");
    mirror.publishWith(
        "mkdir etc/ssh; " + postinst("echo key >/etc/ssh/ssh_host_rsa_key"),
        "libdemo",
        "2",
        "Recommends: extra");
    mirror.publish("extra", "1");
    String common = "libdemo_1 linux-image-amd64_1 linux-image-6.1.0-1-amd64_1";
    checkIn("", common);
    cli.good("checkin", mirror.disk("web", "", common, "tools_1"), "web", "--derived-from", "base");
    update("base", true);

    cli.good("rebase", "web", "--onto", "base", "--online", "--allow-address", mirror.address());
    assertThat(AptMirror.installed(cli, "web"))
        .containsExactly(
            "libdemo 2", "linux-image-6.1.0-2-amd64 2", "linux-image-amd64 2", "tools 2");
    assertNoLeftovers("base");
    assertNoLeftovers("web");
    assertThat(update("web", true).pending()).isEmpty();
  }

  @Test
  void updatesAndRebasesThroughABindMount() throws IOException {
    for (String name : List.of("app", "own")) {
      mirror.publish(name, "1");
    }
    String bind = "mkdir data; mv opt data; mkdir opt; echo /data/opt /opt none bind >etc/fstab";
    checkIn(bind, "app_1");
    cli.good("checkin", mirror.disk("web", bind, "app_1 own_1"), "web", "--derived-from", "base");
    mirror.publish("app", "2");

    update("base", true);
    cli.good("edit", "base", "--", "sh", "-c", "echo new >opt/setting");
    cli.good("rebase", "web", "--onto", "base");

    assertThat(text("cat", "base:/data/opt/app")).isEqualTo("2\n");
    assertThat(text("cat", "web:/opt/app")).isEqualTo("2\n");
    assertThat(text("cat", "web:/opt/own")).isEqualTo("1\n");
    assertThat(text("cat", "web:/opt/setting")).isEqualTo("new\n");
  }

  @Test
  void refusesToWriteWhereTheGuestMountsAnotherDisk() {
    mirror.publish("app", "1");
    checkIn("printf '%s ext4\\n' 'LABEL=logs /var/log' 'LABEL=apps /opt' >etc/fstab", "app_1");
    mirror.publish("app", "2");

    assertThatThrownBy(() -> update("base", true))
        .isInstanceOf(BadChangeException.class)
        .hasMessageContainingAll("would not see the new /opt/app", "LABEL=apps at /opt");
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @Test
  void refusesAKernelThatLacksTheAdditionalModulesOfItsPredecessor() throws IOException {
    String modules = "usr/lib/modules/6.1.0-%d-amd64/updates/dkms";
    String build = "mkdir -p " + modules + "; echo >" + modules + "/%s";
    mirror.publishKernel(1);
    mirror.publishKernel(2);
    String kernel = "linux-image-amd64_1 linux-image-6.1.0-1-amd64_1";
    checkIn("", kernel);
    Path disk = mirror.disk("gpu", build.formatted(1, 1, "gpu.ko"), kernel);
    cli.good("checkin", disk, "gpu", "--derived-from", "base");
    String reason = "6.1.0-2-amd64 lacks modules that 6.1.0-1-amd64 has: gpu";

    assertThatThrownBy(() -> update("gpu", true))
        .isInstanceOf(BadChangeException.class)
        .hasMessageContaining(reason);
    update("base", true);
    cli.refused(reason, "rebase", "gpu", "--onto", "base");

    mirror.publishWith(build.formatted(3, 3, "gpu.ko.xz"), "driver", "1");
    mirror.publishWith("mkdir boot; echo >boot/vmlinuz-6.1.0-3-amd64", "kernel", "1");
    mirror.publish("linux-image-amd64", "3", "Depends: kernel, driver");
    assertThat(update("gpu", true).version()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theHeadersOfAnImageFollowTheKernelOfItsBase(int newest) throws IOException {
    publishKernelWithHeaders(1);
    publishKernelWithHeaders(2);
    String kernel = "linux-image-amd64_1 linux-image-6.1.0-1-amd64_1";
    checkIn("", kernel);
    Path disk =
        mirror.disk(
            "gpu",
            "chroot . /usr/bin/apt-mark auto linux-headers-6.1.0-1-amd64"
                + " linux-headers-6.1.0-1-common",
            kernel,
            "linux-headers-amd64_1 $(basename -s .deb mirror/linux-headers-6.1.0-1-*)");
    cli.good("checkin", disk, "gpu", "--derived-from", "base");
    update("base", true);
    if (newest > 2) {
      publishKernelWithHeaders(newest);
    }

    cli.good("rebase", "gpu", "--onto", "base", "--online", "--allow-address", mirror.address());
    assertThat(AptMirror.installed(cli, "gpu"))
        .contains(
            "linux-image-amd64 2", "linux-headers-6.1.0-2-amd64 2", "linux-headers-amd64 " + newest)
        .noneMatch(each -> each.contains("6.1.0-1-"));
  }

  private void publishKernelWithHeaders(int number) {
    String headers = "linux-headers-6.1.0-" + number;
    mirror.publishKernel(number);
    mirror.publish(headers + "-common", "" + number);
    // DKMS builds only the drivers that an installed kernel has.
    mirror.publishWith(
        number == 1 ? "" : postinst("test -e /boot/vmlinuz-6.1.0-1-amd64"),
        headers + "-amd64",
        "" + number,
        "Depends: " + headers + "-common");
    mirror.publish("linux-headers-amd64", "" + number, "Depends: " + headers + "-amd64");
  }

  @Test
  void aRemovedCapabilityStaysRemovedButANewOneArrives() throws IOException {
    String give = "setfattr -n security.capability -v 0sAQAAAgAgAAAAAAAAAAAAAAAAAAA=";
    String programs = "echo $version | tee opt/ping >opt/trace; chmod 755 opt/ping opt/trace\n";
    String postinst =
        "printf '#!/bin/sh\\n%s /opt/ping /opt/trace' >DEBIAN/postinst; chmod +x DEBIAN/postinst";
    mirror.publishWith(programs, "app", "1");
    mirror.publishWith(programs + postinst.replace("%s", give), "app", "2");
    Path shipped =
        mirror.disk("shipped", "cp /usr/bin/setfattr usr/bin; " + give + " opt/ping", "app_1");
    cli.good("checkin", shipped, "base");
    Path hardened = Files.copy(shipped, directory.resolve("hardened.raw"));
    Tool.run("debugfs", "-w", "-R", "ea_rm /opt/ping security.capability", hardened);
    cli.good("checkin", hardened, "base", "--derived-from", "base@1");

    update("base", true);
    Path result = directory.resolve("result.raw");
    cli.good("checkout", "base@3", result);
    assertThat(text("cat", "base@3:/opt/ping")).isEqualTo("2\n");
    assertThat(Tool.run("debugfs", "-R", "ea_list /opt/ping", result).text())
        .doesNotContain("security.capability");
    assertThat(Tool.run("debugfs", "-R", "ea_list /opt/trace", result).text())
        .contains("security.capability");
  }

  @Test
  void leavesOutWithdrawnVersionsAndDeadSources() throws IOException {
    for (String version : List.of("1", "2", "3", "4")) {
      mirror.publish("app", version);
    }
    withdrawn.addAll(List.of("app 3", "app 4"));
    checkIn(
        "echo 'deb [trusted=yes] file:/gone ./' >etc/apt/sources.list.d/vendor.list;"
            + " mkdir -p var/lib/snapd/snaps; touch var/lib/snapd/snaps/lxd_7.snap",
        "app_1");
    assertThat(update("base", true).omissions())
        .containsExactly(
            new Omission(Cause.WITHDRAWN, "app 3"),
            new Omission(Cause.WITHDRAWN, "app 4"),
            new Omission(Cause.UNREACHABLE, "file:/gone"),
            new Omission(Cause.SNAP, "lxd"));
    assertThat(AptMirror.installed(cli, "base@2")).containsExactly("app 2");

    withdrawn.clear();
    String pin =
        "printf 'Package: *\\nPin: release o=Vendor\\nPin-Priority: 900\\n' >etc/apt/preferences";
    cli.good("edit", "base", "--", "sh", "-c", pin);
    assertThat(update("base", true).pending()).as("the dead source may be preferred").isEmpty();
  }

  @Test
  void dnfLeavesOutWithdrawnVersionsAndDeadRepositories() throws IOException {
    checkInWithDnf(
        """
        for each in 1 2 3; do define app V$each $each-1; done
        build
        setup tree app.V1
        offer /srv packages/app.V2.rpm packages/app.V3.rpm
        repository /srv
        printf '%s\\n' '[vendor]' baseurl=file:///gone >tree/etc/yum.repos.d/vendor.repo
        """);
    withdrawn.add("app 3-1");
    assertThat(update("base", true).omissions())
        .containsExactly(
            new Omission(Cause.WITHDRAWN, "app 3-1"), new Omission(Cause.UNREACHABLE, "vendor"));
    assertThat(AptMirror.installed(cli, "base@2")).containsExactly("app 2-1");
  }

  @Test
  void aptInstallsOnlySecurityUpdatesAndWhatTheyNeed() throws IOException {
    for (String name : List.of("ssl", "library", "held", "game", "stuck")) {
      mirror.publish(name, "1");
    }
    mirror.publish("ssl", "2", "Depends: library (>= 2)");
    mirror.publish("held", "2");
    mirror.copyToSuite("stable-security");
    mirror.publish("library", "2");
    mirror.publish("game", "2");
    mirror.publish("game", "3", "Depends: levels");
    mirror.publish("levels", "1");
    mirror.publish("stuck", "2", "Depends: missing");
    checkIn(
        "echo held hold | dpkg --root=$PWD --set-selections",
        "ssl_1 library_1 held_1 game_1 stuck_1");
    isSecurityOnly = true;
    assertThatThrownBy(() -> update("base", true)).hasMessageContaining("but the image has none");

    String source = "deb [trusted=yes] http://" + mirror.address() + "/ stable-security main";
    cli.good("edit", "base", "--", "sh", "-c", "echo '" + source + "' >>etc/apt/sources.list");
    UpdateResult result = update("base", true);
    assertThat(result.pending()).containsExactly("library 2", "ssl 2");
    assertThat(result.omissions()).isEmpty();
    assertThat(AptMirror.installed(cli, "base@3"))
        .containsExactly("game 1", "held 1", "library 2", "ssl 2", "stuck 1");
    assertThat(update("base", true).pending()).isEmpty();
  }

  @Test
  void dnfInstallsOnlySecurityUpdates() throws IOException {
    checkInWithDnf(
        """
        for each in ssl game; do define $each OLD 1-1; define $each NEW 2-1; done
        build
        setup tree ssl.OLD game.OLD
        offer /srv packages/*.NEW.rpm
        cp -a tree/srv tree/plain
        echo '<updates><update type="security"><id>SA-1</id><pkglist><collection><package name="ssl"
          epoch="0" version="2" release="1" arch="x86_64"/></collection></pkglist></update></updates>' >updateinfo.xml
        modifyrepo_c updateinfo.xml tree/srv/repodata
        repository /srv
        """);
    isSecurityOnly = true;
    UpdateResult result = update("base", true);
    assertThat(result.pending()).containsExactly("ssl 2-1");
    assertThat(result.omissions()).isEmpty();
    assertThat(AptMirror.installed(cli, "base@2")).containsExactly("game 1-1", "ssl 2-1");

    cli.good("edit", "base", "--", "sh", "-c", "rm -r srv; mv plain srv");
    assertThatThrownBy(() -> update("base", true)).hasMessageContaining("but the image has none");
  }

  @Test
  void dnfUsesABoundRepositoryFile() throws IOException {
    checkInWithDnf(
        """
        define app OLD 1-1; define app NEW 2-1
        build
        setup tree app.OLD
        offer /srv packages/app.NEW.rpm
        printf '%s\\n' '[vendor]' baseurl=file:///srv password=s3cret-word >vendor.repo
        """);
    binds = List.of(Bind.read(directory.resolve("vendor.repo") + ":/etc/yum.repos.d/vendor.repo"));
    assertThat(update("base", true).pending()).containsExactly("app 2-1");
    assertThat(text("compare", "base@1", "base@2")).doesNotContain("yum.repos.d");
  }

  @Test
  void aPhasedUpdateWaitsUnlessTheImageAsksForIt() throws IOException {
    for (String name : List.of("plain", "stopped")) {
      mirror.publish(name, "1");
    }
    mirror.publish("plain", "2");
    mirror.publish("stopped", "2", "Phased-Update-Percentage: 0");
    checkIn("", "plain_1 stopped_1");
    assertThat(update("base", true).omissions()).isEmpty();
    assertThat(AptMirror.installed(cli, "base@2")).containsExactly("plain 2", "stopped 1");

    String asks = "echo 'APT::Get::Always-Include-Phased-Updates true;' >>etc/apt/apt.conf";
    cli.good("checkin", mirror.disk("eager", asks, "stopped_1"), "eager");
    assertThat(update("eager", false).pending()).containsExactly("stopped 2");
  }

  @Test
  void reportsAnUnreachableSourceAndFailsIfThereIsNone() throws IOException {
    mirror.publish("app", "1");
    checkIn(
        "cp -r ../mirror srv; echo 'deb [trusted=yes] file:/srv ./' >>etc/apt/sources.list",
        "app_1");
    mirror.close();
    assertThat(update("base", true).omissions())
        .singleElement()
        .matches(each -> each.cause() == Cause.UNREACHABLE && each.name().contains("127.0.0.1"));
    cli.good("edit", "base", "--", "rm", "etc/apt/sources.list");
    assertThatThrownBy(() -> update("base", true)).hasMessageContaining("no package sources");
  }

  @Test
  void createsNoVersionIfAScriptFailsOrHangs() {
    mirror.publish("app", "1");
    checkIn("mkfifo never", "app_1");
    mirror.publishWith(postinst("echo no licence; exit 1"), "app", "2");
    assertThatThrownBy(() -> update("base", true))
        .hasMessageStartingWith("the update of app failed: no licence;");

    mirror.publishWith(postinst("cat /never"), "app", "3");
    timeout = Duration.ofSeconds(2);
    assertThatThrownBy(() -> update("base", true)).hasMessageContaining("within 2 seconds");
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/disk/by-id/scsi-0QEMU-part15, /dev/disk/by-id/scsi-0QEMU-part15",
    "'', /dev/disk/by-uuid/1234-ABCD"
  })
  void aUefiLoaderFindsItsPartitionAndRecordsNoneOfTheHost(String before, String after)
      throws IOException {
    // Like Ubuntu's, it needs the recorded device to be that of /boot/efi, or else records that.
    Path postinst =
        Files.writeString(
            directory.resolve("postinst"),
            """
            #!/bin/sh -e
            mounted=$(sed -n 's, /boot/efi .*,,p' /proc/mounts)
            sed -i "s,^Value: \\$,Value: $mounted," /var/cache/debconf/config.dat
            test "$(sed -n 's/^Value: //p' /var/cache/debconf/config.dat)" -ef "$mounted"
            """);
    mirror.publish("loader", "1");
    mirror.publishWith("install " + postinst + " DEBIAN", "loader", "2");
    String answer = "Name: grub-efi/install_devices\nValue: %s\nOwners: loader\n";
    Path root =
        mirror.disk(
            "root",
            """
            mkdir boot/efi var/cache/debconf
            echo 'UUID=1234-ABCD /boot/efi vfat defaults 0 0' >etc/fstab
            printf '%s' >var/cache/debconf/config.dat
            """
                .formatted(answer.formatted(before)),
            "loader_1");
    Tool.script(
        directory,
        """
        PATH=$PATH:/usr/sbin
        truncate -s 80M disk
        printf 'label: gpt\\nstart=1M, size=8M, type=U\\nstart=9M, size=64M\\n' | sfdisk -q disk
        mkfs.vfat -C -i 1234ABCD efi 8192
        dd if=efi of=disk bs=1M seek=1 conv=notrunc,sparse
        dd if=%s of=disk bs=1M seek=9 conv=notrunc,sparse
        """
            .formatted(root));
    cli.good("checkin", directory.resolve("disk"), "base");

    update("base", true);
    assertThat(text("cat", "base@2:/var/cache/debconf/config.dat"))
        .isEqualTo(answer.formatted(after));
  }

  @Test
  void namesTheReasonForAnUnsupportedImage() throws IOException {
    checkIn("", "");
    cli.good("checkin", mirror.disk("other", "rm usr/bin/apt-get"), "other");
    cli.good("checkin", Files.write(directory.resolve("data"), new byte[1 << 20]), "data");
    try (LibraryServices library = LibraryServices.of(Libraries.open(cli.store()));
        LiveImages images = new LiveImages(library)) {
      PackageUpdate update = updater(library, images);
      assertThat(update.unsupported(ImageReference.parse("base"))).isEmpty();
      assertThat(update.unsupported(ImageReference.parse("other")).orElseThrow()).contains("apt");
      assertThat(update.unsupported(ImageReference.parse("data")))
          .contains("no operating system was found");
    }
  }

  @Test
  void updatesWithDnf() throws IOException {
    checkInWithDnf(
        """
        for each in app held; do define $each OLD 1-1; define $each NEW 2-1; done
        define kernel1 OLD 1-1; define kernel2 NEW 2-1
        build
        setup tree app.OLD held.OLD kernel1.OLD
        hold tree held
        offer /srv packages/*.NEW.rpm
        repository /srv
        """);

    UpdateResult result = update("base", true);
    assertThat(result.pending()).containsExactly("app 2-1", "kernel 2-1");
    assertThat(result.omissions()).isEmpty();
    assertThat(AptMirror.installed(cli, "base@2"))
        .containsExactly("app 2-1", "held 1-1", "kernel 2-1");
    assertThat(update("base", true).pending()).isEmpty();

    cli.good("edit", "base", "--", "rm", "-r", "srv");
    assertThat(update("base", true).omissions())
        .containsExactly(new Omission(Cause.UNREACHABLE, "updates"));
  }

  @Test
  void aFailedScriptletFailsTheUpdate() {
    checkInWithDnf(
        """
        define app OLD 1-1; define app NEW 2-1 post 'echo cannot convert; exit 1'
        build
        setup tree app.OLD
        offer /srv packages/app.NEW.rpm
        repository /srv
        """);
    assertThatThrownBy(() -> update("base", true))
        .hasMessageStartingWith("the update of app failed: cannot convert;");
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @Test
  void amazonLinuxFollowsItsLatestVersionUnlessOneIsChosen() throws IOException {
    checkInWithDnf(
        """
        for each in 1 2 3; do define app V$each $each-1; done
        build
        setup tree app.V1
        printf 'ID="amzn"\\nVERSION_ID="2023"\\n' >tree/etc/os-release
        offer /srv/chosen packages/app.V2.rpm
        offer /srv/latest packages/app.V3.rpm
        repository '/srv/$releasever'
        """);
    assertThat(update("base", false).pending()).containsExactly("app 3-1");
    cli.good(
        "edit",
        "base",
        "--",
        "sh",
        "-c",
        "mkdir -p etc/dnf/vars; echo chosen >etc/dnf/vars/releasever");
    UpdateResult frozen = update("base", false);
    assertThat(frozen.pending()).containsExactly("app 2-1");
    assertThat(frozen.omissions()).containsExactly(new Omission(Cause.FROZEN, "app"));

    Path advisory =
        Files.writeString(
            directory.resolve("osv.json"),
            """
            {"id": "TEST-1", "affected": [{"package": {"ecosystem": "npm", "name": "absent"}, "versions": ["1"]}]}
            """);
    String patch =
        "--json patch base --no-boot --allow-incomplete=amzn:2023 --advisories " + advisory;
    String acceptance = "--allow-incomplete=app";
    try (GapChannels channels = new GapChannels(cli)) {
      Cli.Outcome open = channels.remote().run((Object[]) patch.split(" ", -1));
      GapChannels.assertOpen(open, GapKind.FROZEN, "app", acceptance);
      assertThat(channels.alerts()).contains(acceptance);
      cli.good((Object[]) (patch + " " + acceptance).split(" ", -1));
      assertThat(channels.alerts()).doesNotContain(acceptance);
    }
  }

  /** The script builds the system in {@code tree}. */
  private void checkInWithDnf(String script) {
    Tool.script(directory, PackageTools.RPM.system);
    Tool.script(
        directory,
        PackageTools.RPM.functions
            + """
            offer() { to=tree$1; shift; mkdir -p $to; cp "$@" $to; createrepo_c $to; }
            repository() {
              mkdir tree/etc/yum.repos.d
              printf '%s\\n' '[updates]' "baseurl=file://$1" skip_if_unavailable=1 >tree/etc/yum.repos.d/updates.repo
            }
            """
            + script);
    Path disk = directory.resolve("rpm.raw");
    cli.good("checkin", Images.ext(disk, "-t ext4", directory.resolve("tree"), "200M"), "base");
  }

  private static String postinst(String command) {
    return "printf '#!/bin/sh\\n" + command + "\\n' >DEBIAN/postinst; chmod +x DEBIAN/postinst";
  }

  private void checkIn(String script, String packages) {
    cli.good("checkin", mirror.disk("base", script, packages), "base");
  }

  private Systems systems(LibraryServices library, LiveImages images) {
    BackendKind kind = "vm".equals(Cli.BACKEND) ? BackendKind.VM : null;
    NetworkAccess network = NetworkAccess.of(List.of(AllowedAddress.parse(mirror.address())));
    Path temporary = directory.resolve("temporary");
    return new Systems(
        library,
        images,
        new BackendOptions(
            kind, network, Map.of(), (_, _, _) -> binds, temporary, _ -> {}, _ -> {}));
  }

  private PackageUpdate updater(LibraryServices library, LiveImages images) {
    var plans = new KnownPlans(directory.resolve("plans"), _ -> new byte[0], /* rechecks= */ true);
    return new PackageUpdate(systems(library, images), plans);
  }

  private UpdateResult update(String image, boolean proceeds) throws IOException {
    Path temporary = Files.createDirectories(directory.resolve("temporary"));
    UpdateRequest request =
        new UpdateRequest(
            withdrawn::contains,
            isSecurityOnly,
            _ -> Optional.of(new CommitRequest(null, "update", null, false)).filter(_ -> proceeds),
            timeout);
    try (LibraryServices library = LibraryServices.of(Libraries.open(cli.store()));
        LiveImages images = new LiveImages(library)) {
      return updater(library, images).run(ImageReference.parse(image), request, Progress.none());
    } finally {
      assertThat(temporary).isEmptyDirectory();
    }
  }

  private void assertNoLeftovers(String image) {
    assertThat(text("compare", image + "@1", image + "@2"))
        .contains("/var/lib/dpkg/status")
        .doesNotContain("/var/cache", "/var/lib/apt/lists", "ssh_host");
  }

  private String text(Object... arguments) {
    return new String(cli.good(arguments), UTF_8);
  }
}
