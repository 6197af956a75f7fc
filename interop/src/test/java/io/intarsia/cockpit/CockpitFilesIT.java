package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Restores files from an encrypted store on another disk. The tests share one open dialog. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CockpitFilesIT {
  private static final String AWKWARD = "-\"a\" <i>b's $HOME %41+[x]*\\ é日本";
  private static final String DOWNLOAD = "#files-downloads .download:first-child";
  private static final String DISKS =
      """
      cd /root; mkdir -p guest/etc guest/srv guest/nfs guest/many "guest/$1/empty folder" data
      touch guest/etc/os-release
      printf 'LABEL=data /srv ext4\\nnas:/export /nfs nfs4\\n' >guest/etc/fstab
      head -c 3000000 $3 >"guest/$1/$1.bin"
      echo latin >"guest/$1/$(printf 'caf\\351\\nmenu')"
      touch "guest/$1/nothing"
      ln -s ../srv "guest/$1/link"
      echo '<script>parent.document.body.remove()</script>' >data/page.html
      echo '<svg xmlns="http://www.w3.org/2000/svg" onload="parent.document.body.remove()"/>' >data/image.svg
      truncate -s 3G guest/endless
      (cd guest/many; seq -f mail%g 5100 | xargs touch)
      mke2fs -q -t ext4 -b 4096 -N 6000 -d guest guest.raw 24m
      mke2fs -q -t ext4 -L data -d data data.raw 4m
      qemu-img convert -O qcow2 guest.raw $2
      qemu-img convert -O qcow2 data.raw $2.data
      virsh attach-disk web $2.data vdb --subdriver qcow2 --config
      """;

  @AutoClose private Host host;
  @AutoClose private Page page;
  private Path downloads;

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.err.println(context.getDisplayName() + ": " + saved() + page.texts("#files"));
        System.err.println(host.run("journalctl --no-pager --lines=20"));
        throw failure;
      };

  @BeforeAll
  void backUp(@TempDir Path directory) throws IOException {
    host = new Host(Path.of(System.getProperty("intarsia.system")), directory);
    host.awaitBoot();
    Files.copy(Path.of(System.getProperty("intarsia.package")), host.file("/root/intarsia.deb"));
    host.run("dpkg --install /root/intarsia.deb; mount -t tmpfs backup-disk /mnt");
    Vm vm = Vm.define(host, "web", 3);
    host.run(DISKS, AWKWARD, vm.disk(), vm.initialContent());
    Vm.define(host, "opaque", 1);
    host.run("intarsia nightly --set store=/mnt/store --set encrypt=true");
    host.run("systemctl start intarsia-backup");
    page = new Page(host, directory);
    page.logIn("admin");
    page.turnOnAdministrativeAccess();
    browse("web");
  }

  @BeforeEach
  void useEmptyDownloadDirectory(@TempDir Path directory) {
    downloads = directory;
    page.saveDownloadsIn(directory);
  }

  @AfterEach
  void hasNoScriptErrorsOrInjectedMarkup() {
    assertThat(page.consoleErrors()).isEmpty();
    assertThat(page.texts("i")).isEmpty();
  }

  @Test
  @Order(1)
  void restoresFilesWithAwkwardNames() throws IOException {
    page.click(row(AWKWARD) + ".open");
    assertThat(download(row(AWKWARD + ".bin") + ".save", "é日本.bin"))
        .hasSameBinaryContentAs(host.file("/root/guest/" + AWKWARD + "/" + AWKWARD + ".bin"));
    assertThat(download(row("caf\uFFFD\uFFFDmenu") + ".save", "menu")).hasContent("latin");
    assertThat(download(row("nothing") + ".save", "nothing")).isEmptyFile();
    page.checkLayouts("files");
  }

  @Test
  @Order(2)
  void restoresFolderAsArchive() throws IOException {
    Files.copy(download("#files-archive", "é日本.tar"), host.file("/root/folder.tar"));
    host.run(
        "cd /root; mkdir out; tar -C out -xf folder.tar; diff -r --no-dereference \"guest/$1\" \"out/$1\"",
        AWKWARD);
  }

  @Test
  @Order(3)
  void savesActiveContentFromAnotherFileSystem() {
    page.click(row("link") + ".open");
    assertThat(download(row("page.html") + ".save", "page.html"))
        .hasSameBinaryContentAs(host.file("/root/data/page.html"));
    page.click("#files-system option:last-child");
    assertThat(download(row("image.svg") + ".save", "image.svg"))
        .hasSameBinaryContentAs(host.file("/root/data/image.svg"));
    page.click("#files-system option:first-child");
  }

  @Test
  @Order(4)
  void searchesBeyondTheListedPartOfHugeFolder() throws IOException {
    page.click(row("many") + ".open");
    page.awaitText("#files-notes", "Only the first 5,000 entries");
    page.click("#files-more");
    assertThat(page.texts("#files-table .name")).hasSize(400).startsWith("mail1", "mail2");
    page.fill("#files-search", "AIL999" + Keys.ENTER);
    assertThat(page.text("#files-table .name")).isEqualTo("/many/mail999");
    page.fill("#files-search", "%41+[x]" + Keys.ENTER);
    page.find(row("/" + AWKWARD));
    page.checkLayouts("files-search");
    page.click(row("/" + AWKWARD) + ".open");
    page.find(row("nothing"));
  }

  @Test
  @Order(5)
  void browserDiscardsIncompleteDownloads() throws IOException {
    page.click("#files-system option:first-child");
    page.fill("#files-path", "/" + Keys.ENTER);
    page.click(row("nfs") + ".save");
    page.awaitText(DOWNLOAD + "[data-state=failed]", "the archive would be empty");
    page.checkLayouts("files-failed");

    page.click(row("endless") + ".save");
    Wait.until(
        "the first data", () -> downloads.resolve("endless.crdownload").toFile().length() > 0);
    host.run("systemctl kill --signal=KILL 'intarsia-task-*'");
    page.find(DOWNLOAD + "[data-state=failed]");
    Wait.until("the end of the download", () -> !saved().contains("endless.crdownload"));
    assertThat(saved()).isEmpty();
  }

  @Test
  @Order(6)
  void refusesRecoveryKeyAsNameOrPath() {
    for (String field : List.of("#files-search", "#files-path")) {
      page.fill("#files-path", "/etc" + Keys.ENTER);
      page.find(row("fstab"));
      page.fill(field, "0123cdef".repeat(8) + Keys.ENTER);
      assertThat(page.text("#files-notes")).contains("looks like a recovery key");
    }
  }

  @Test
  @Order(7)
  void searchHitsFollowMounts() {
    page.fill("#files-search", "srv" + Keys.ENTER);
    assertThat(download(row("/srv") + ".save", "srv.tar"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("srv/page.html");
    page.click(row("/srv") + ".open");
    page.find(row("page.html"));
  }

  @Test
  @Order(8)
  void asksBeforeDownloadingIncompleteFolder() {
    page.fill("#files-path", "/" + Keys.ENTER);
    page.find(row("endless"));
    page.click("#files-archive");
    page.awaitText(DOWNLOAD + "[data-state=waiting]", "nas:/export");
    assertThat(page.text(DOWNLOAD + " .hint")).endsWith("MB");
    assertThat(saved()).isEmpty();
    page.click(DOWNLOAD + " .confirm");
    page.find(DOWNLOAD + "[data-state=warned]");
    Wait.until("the archive", () -> saved().equals(List.of("web@1.tar")));
  }

  @Test
  @Order(9)
  void explainsBackupWithoutListing() throws IOException {
    browse("opaque");
    page.awaitText("#files-notes", "no file listing");
    page.checkLayouts("files-no-listing");
  }

  private void browse(String vm) {
    page.open("#?restore=" + vm);
    page.click("#restore-files");
  }

  /** Takes only the end of the name, because the browser replaces some characters. */
  private Path download(String button, String suffix) {
    page.click(button);
    assertThat(page.text(DOWNLOAD + ":not([data-state=preparing], [data-state=running]) .badge"))
        .isEqualTo("Sent");
    Wait.until(
        suffix,
        () ->
            saved().stream().anyMatch(name -> name.endsWith(suffix))
                && saved().stream().noneMatch(name -> name.endsWith(".crdownload")));
    return downloads.resolve(
        saved().stream().filter(name -> name.endsWith(suffix)).findAny().orElseThrow());
  }

  private List<String> saved() {
    return List.of(Objects.requireNonNull(downloads.toFile().list()));
  }

  private static String row(String name) {
    return "#files-table tr[data-name='" + name.replaceAll("['\\\\]", "\\\\$0") + "'] ";
  }
}
