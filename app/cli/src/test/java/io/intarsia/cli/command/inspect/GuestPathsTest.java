package io.intarsia.cli.command.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.search.PathRanking;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.live.LiveImages;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.LibraryExports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disk names and guest paths in the backup of a VM whose disk vdb was excluded. */
@Tag("slow")
class GuestPathsTest {
  private static final String DISKS =
      """
      mkdir -p root/{etc,boot,srv,excluded,nfs,tmp,twin,manual,home,www,whole,'my data'}
      touch root/etc/os-release; echo hidden >root/srv/hidden; ln -s /srv/www root/link
      ln -s excluded/dir root/lost; ln -s home root/users
      sed 's/$/\\r/' >root/etc/fstab <<'END'
      LABEL=root / ext4 defaults 0 1
      /srv/www /www none bind
      PARTLABEL="EFI system" /boot/efi vfat umask=0077
      /dev/vdc1 /boot ext4 defaults
      /dev/disk/by-label/my\\x20data /srv/ ext4 defaults
      LABEL='my data' /my\\040data ext4
      LABEL=pool /users btrfs subvol=@home
      /dev/vdd /whole auto
      /dev/vdb1 /excluded ext4 defaults
      nas:/export /nfs nfs4 defaults
      LABEL=twin /twin ext4
      LABEL=pool /manual btrfs noauto
      /dev/sr0 /media/cdrom udf,iso9660 user,noauto
      tmpfs /tmp tmpfs
      END
      mkdir -p boot/efi data/www pool/@home twin big/etc
      echo kernel >boot/vmlinuz; echo one >data/www/index; ln data/www/index data/www/same
      ln -s ../etc/fstab data/up; echo anna >pool/@home/anna
      touch big/etc/os-release; mkdir big/srv; head -c 70000 /dev/zero >big/etc/fstab
      mke2fs -q -t ext4 -L root -d root vda 2m; mke2fs -q -t ext4 -d big big.raw 2m
      mke2fs -q -t ext4 -L 'my data' -d data vdd 2m
      mkdir -p mixed/docs; echo thesis >mixed/docs/thesis; for i in {1..103}; do echo >mixed/docs/x$i; done
      mke2fs -q -t ext4 -O encrypt -d mixed mixed.raw 2m
      printf 'sif docs/x%s flags 0x80800\\n' {1..103} | debugfs -w -f - mixed.raw
      units=big/etc/systemd/system; mkdir -p $units/a.wants; mv big/etc/fstab $units/srv.mount
      touch $units/a.wants/srv.mount; mke2fs -q -t ext4 -d big unit.raw 2m
      truncate -s 10M vdc
      printf 'label: gpt\\n,2M\\nsize=2M,name="EFI system"\\n,2M\\n,2M\\n' | sfdisk -q vdc
      mke2fs -q -t ext4 -d boot p1 2m; mkfs.fat -C p2 2048; echo efi >x; mcopy -i p2 x ::Loader
      for p in p3 p4; do mke2fs -q -t ext4 -L twin $p 2m; done
      for i in 1 2 3 4; do dd if=p$i of=vdc bs=1M seek=$((2 * i - 1)) conv=notrunc status=none; done
      truncate -s 16M vde; mkfs.btrfs -q --mixed -L pool --rootdir pool vde
      """;

  private static final String DOMAIN =
      """
      <domain><devices>
      <disk device='disk'><target dev='vda'/></disk><disk device='disk'><target dev='vdb'/></disk>
      <disk device='disk'><target dev='vdc'/></disk><disk device='disk'><target dev='vdd'/></disk>
      <disk device='disk'><target dev='vde'/></disk><disk device='cdrom'><target dev='sda'/></disk>
      </devices></domain>
      """;

  @TempDir static Path home = Path.of("");
  private static Library library;
  private static PageVisitor visitor;

  @TempDir Path target = Path.of("");

  @BeforeAll
  static void backUp() throws Exception {
    ProcessBuilder script = new ProcessBuilder("bash", "-ec", DISKS).directory(home.toFile());
    script.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    Process process = script.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    library = Libraries.create(home.resolve(".intarsia"), 1 << 16);
    checkIn("web", DOMAIN, backup("vda", "vdc", "vdd", "vde"), "vda", "vdc", "vdd", "vde");
    checkIn("mixed", "", "", "mixed.raw");
    visitor = new PageVisitor(library, Principal.ofProcess());
  }

  @AfterAll
  static void stop() throws IOException {
    visitor.close();
    library.close();
  }

  private static String backup(String... targets) {
    return Stream.of(targets)
            .map(each -> "<disk bitmap=\"no\" target=\"" + each + "\"/>")
            .reduce("<backup>", String::concat)
        + "</backup>";
  }

  private static void checkIn(String name, String domain, String backup, String... files)
      throws IOException {
    List<GivenMachine.Disk> disks = new ArrayList<>();
    for (String file : files) {
      ByteSource bytes = new MemorySource(file, Files.readAllBytes(home.resolve(file)));
      disks.add(new GivenMachine.Disk(bytes, 512, null));
    }
    List<Attachment> attachments =
        List.of(
            new Attachment("backup.xml", backup.getBytes(UTF_8)),
            new Attachment("domain.xml", domain.getBytes(UTF_8)));
    library.checkIn(
        new GivenMachine(disks, attachments, null),
        CheckInRequest.builder(name).build(),
        Progress.none());
  }

  private static Run run(boolean remote, String... words) {
    Stream<String> store = remote ? Stream.of("--store", visitor.url()) : Stream.empty();
    return Run.at(home, Stream.concat(store, Stream.of(words)).toArray(String[]::new));
  }

  private static String text(String... words) {
    return new String(Run.good(home, words).out(), UTF_8).strip();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void limitsListingsForCockpit(boolean remote) {
    Run ls = run(remote, "ls", "--max-results=2", "--url-encoded", "web:/my%20data/www");
    assertThat(ls.status()).as(ls.err()).isZero();
    assertThat(new String(ls.out(), UTF_8)).hasLineCount(2).contains("/my data/www/index");
    Run search =
        run(
            remote,
            "search",
            "--json",
            "--allow-incomplete",
            "--max-results=1",
            "--image=web@1",
            "*");
    assertThat(search.status()).as(search.err()).isZero();
    assertThat(new String(search.out(), UTF_8)).containsOnlyOnce("\"path\":\"/").endsWith("]\n");
    assertThat(run(remote, "ls", "--url-encoded", "web:/%f").err()).contains("invalid path");
  }

  /** curl exits with 56 if the connection is reset. */
  @ParameterizedTest
  @CsvSource({
    "false, web:/my%20data/www/index, 0, one",
    "true, web:/boot, 0, boot/efi/Loader",
    "false, mixed:/docs, 0, docs/thesis",
    "true, web:/lost, 56, ''"
  })
  void completesDownloadUnlessReadingFails(
      boolean remote, String path, int curlStatus, String content) throws Exception {
    Path socket = target.resolve("socket");
    CompletableFuture<Run> task =
        CompletableFuture.supplyAsync(
            () -> run(remote, "extract", "--download", path, socket.toString()));
    while (!task.isDone() && !Files.exists(socket)) {
      Thread.sleep(10);
    }
    // The socket exists just before it listens.
    Process curl =
        new ProcessBuilder(
                "curl",
                "-si",
                "--retry",
                "5",
                "--retry-connrefused",
                "--noproxy",
                "*",
                "--unix-socket",
                socket.toString(),
                "http://localhost/")
            .start();
    assertThat(new String(curl.getInputStream().readAllBytes(), UTF_8))
        .contains("application/octet-stream", "attachment", "sandbox", content);
    assertThat(curl.waitFor()).isEqualTo(curlStatus);
    assertThat(task.join().status()).isEqualTo(curlStatus == 0 ? 0 : 1);
    assertThat(socket).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/www/index, one",
    "/my data/www/index, one",
    "/whole/www/index, one",
    "/www/index, one",
    "/link/index, one",
    "/boot/vmlinuz, kernel",
    "/boot/efi/LOADER, efi",
    "/boot/efi/../../home/anna, anna",
    "/srv/up, LABEL=root",
    "p0:/srv/hidden, hidden",
    "vda/p0:/srv/hidden, hidden",
    "vdc/p1:/vmlinuz, kernel",
    "d1/p1:/vmlinuz, kernel"
  })
  void pathsFollowFstab(String path, String contents) {
    assertThat(text("cat", "web:" + path)).startsWith(contents);
  }

  @ParameterizedTest
  @CsvSource({
    "/excluded/x, '/dev/vdb1 at /excluded, but that file system was not found'",
    "/lost/x, /dev/vdb1 at /excluded",
    "/nfs/x, nas:/export",
    "/twin/x, matches d1/p3 and d1/p4",
    "/manual/x, 'marked noauto; browse that file system as partition d3/p0'",
    "/srv/hidden, there is no '/srv/hidden'",
    "vda/p0:/srv/www, there is no '/srv/www'",
    "vdb/p1:/, d1/p1 (vdc/p1)"
  })
  void explainsWhyAFileIsMissing(String path, String message) {
    Run run = run(false, "cat", "web:" + path);
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains(message);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lsAndExtractDescendIntoMounts(boolean remote) throws IOException {
    Run listing = run(remote, "ls", "-R", "web:/");
    assertThat(new String(listing.out(), UTF_8))
        .contains(" /boot/efi/Loader", " /home/anna", " /srv/www/index")
        .doesNotContain("hidden");
    Run all = run(remote, "extract", "web:/", target.resolve("all").toString());
    for (Run each : List.of(listing, all)) {
      assertThat(each.status()).as(each.err()).isEqualTo(5);
      // Only root can restore the owners.
      assertThat(each.err().lines().filter(line -> !line.contains("ownership"))).hasSize(5);
      assertThat(each.err()).contains("/excluded", "/nfs", "/twin", "/manual");
    }
    assertThat(target.resolve("all/boot/efi/Loader")).hasContent("efi");
    assertThat(target.resolve("all/srv/hidden")).doesNotExist();
    Path www = target.resolve("all/srv/www");
    assertThat(Files.isSameFile(www.resolve("index"), www.resolve("same"))).isTrue();

    Path some = target.resolve("some");
    assertThat(run(remote, "extract", "web:/b*", "web:/home", some.toString()).status()).isZero();
    assertThat(some.resolve("boot/efi/Loader")).hasContent("efi");
    assertThat(some.resolve("home/anna")).hasContent("anna");

    Path file = Files.writeString(some.resolve("home/renamed"), "old");
    assertThat(run(remote, "extract", "web:/home", "--to-file", file.toString()).status()).isOne();
    assertThat(run(remote, "extract", "web:/home/anna", "--to-file", file + "").status()).isZero();
    assertThat(file).hasContent("anna");
    assertThat(some.resolve("home").toFile().list()).containsOnly("anna", "renamed");

    Run excluded = run(remote, "extract", "web:/excluded", some.toString());
    assertThat(excluded.status()).isEqualTo(1);
    assertThat(excluded.err()).contains("/dev/vdb1");
    assertThat(run(remote, "ls", "web:/excluded").err()).contains("/dev/vdb1");
    assertThat(new String(run(remote, "extract", "web:/boot", "-").out(), UTF_8))
        .contains("boot/efi/Loader");
  }

  @ParameterizedTest
  @CsvSource({
    "srv/www/index, present",
    "srv/hidden, absent",
    "excluded/file, not examined",
    "nfs/file, not examined"
  })
  void historyFollowsMounts(String path, String state) throws Exception {
    assertThat(visitor.finishedPage("/images/web/history/" + path)).contains(">" + state + "<");
  }

  @Test
  void historyDoesNotCallTheFilesOfAnExcludedDiskDeleted() throws Exception {
    checkIn("shrunk", DOMAIN, backup("vda", "vdd", "vde"), "vda", "vdd", "vde");
    checkIn("shrunk", DOMAIN, backup("vda", "vde"), "vda", "vde");
    for (String path : List.of("www/index?part=d1/p0", "srv/www/index")) {
      assertThat(visitor.finishedPage("/images/shrunk/history/" + path))
          .contains(">present<")
          .doesNotContain("deleted");
    }
  }

  @Test
  void ignoresMountsForAnExplicitPartition() {
    Run run = Run.good(home, "ls", "-R", "web:p0:/");
    assertThat(new String(run.out(), UTF_8)).contains("/srv/hidden").doesNotContain("vmlinuz");
    assertThat(run.err()).contains("d2/p0:/ at /srv").doesNotContain("/boot/efi");
    assertThat(Run.good(home, "ls", "-R", "web:p0:/etc").err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "p0, /home, d3/p0:/@home at /home",
    "vdc/p1, /efi, d1/p2:/ at /boot/efi",
    "p0, /nfs, nas:/export"
  })
  void mountPointInAPartitionSaysWhereItsFilesAre(String part, String path, String where)
      throws Exception {
    String reference = "web:" + part + ":" + path;
    assertThat(Run.good(home, "extract", reference, target.toString()).err())
        .containsOnlyOnce(where);
    Run download = run(true, "extract", "--download", reference, target + "/socket");
    assertThat(download.status()).isOne();
    assertThat(download.err()).contains("would be empty", where);
    String page = "/images/web/1/files" + path + "?part=" + part;
    assertThat(visitor.text(page)).contains(where);
    assertThat(visitor.finishedPage(page + "&archive=tar")).contains(where).doesNotContain("/raw/");
  }

  @ParameterizedTest
  @CsvSource({
    "srv, /srv",
    "efi, /boot/efi",
    "Loader, /boot/efi/Loader",
    "anna, /home/anna",
    "/whole/www/index, /whole/www/index",
    "/manual/@home/anna, /home/anna",
    "hidden, p0:/srv/hidden"
  })
  void searchPrintsThePathInTheGuestIfThereIsOne(String pattern, String path) {
    assertThat(new String(run(true, "search", pattern, "--image", "web").out(), UTF_8))
        .endsWith(" web@1:" + path + "\n");
  }

  @Test
  void searchPageLinksToThePathInTheGuest() throws Exception {
    assertThat(visitor.finishedPage("/search?q=anna&in=files")).contains("/files/home/anna\"");
  }

  @Test
  void namesUnavailableFilesFirstAndDeliversTheRest() throws Exception {
    String warning = "skipping a file whose data is encrypted: /docs/x1";
    Run tar = run(true, "extract", "mixed:/docs", "-");
    assertThat(tar.status()).isOne();
    assertThat(tar.err()).containsSubsequence(warning, "skipping 3 more", "an archive of 2.5 KiB");
    assertThat(visitor.finishedPage("/images/mixed/1/files/docs?archive=tar"))
        .contains(warning, "Download 2.5", "/images/mixed/1/raw/docs");
    for (String address : List.of("/images/mixed/1/raw/docs", "/api/images/mixed/1/tar/docs")) {
      var response = visitor.get(address);
      assertThat(response.headers().allValues("Intarsia-Not-Examined")).contains(warning);
      assertThat(response.body()).contains("thesis\n").isEqualTo(new String(tar.out(), UTF_8));
    }
  }

  @ParameterizedTest
  @CsvSource({"big, /etc/fstab is unreadable", "unit, a mount unit or setting is unreadable"})
  void warnsIfMountsCannotBeDetermined(String image, String warning) throws IOException {
    checkIn(image, "", "", image + ".raw", "vdd");
    assertThat(run(false, "ls", image + ":/srv").err()).contains(warning);
    assertThat(run(false, "extract", image + ":p0:/", "-").err()).contains(warning);
    assertThat(run(false, "search", "srv", "--image", image).err()).contains(warning);
  }

  /** Without a disk vdb in the definition, the guest's /dev/vdb is the disk with the target vdc. */
  @Test
  void resolvesDeviceNamesAsTheGuestDoes() throws IOException {
    String domain = DOMAIN.replace("<disk device='disk'><target dev='vdb'/></disk>", "");
    checkIn("gap", domain, backup("vda", "vdc"), "vda", "vdc");
    assertThat(text("cat", "gap:/excluded/vmlinuz")).isEqualTo("kernel");
    checkIn("unnamed", "", "", "vda", "vdc");
    assertThat(text("cat", "unnamed:/excluded/vmlinuz")).isEqualTo("kernel");
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/www/index, 1",
    "/srv/www/*, 2",
    "/home/an*, 1",
    "/boot/efi/Loader, 1",
    "/boot/www/index, 0"
  })
  void bothSearchesUseGuestPaths(String pattern, int count) throws IOException {
    assertThat(
            text("search", pattern, "--image", "web").lines().filter(line -> line.contains("web@")))
        .hasSize(count);
    SearchQuery query = new SearchQuery(pattern.getBytes(UTF_8), null, "web", false);
    assertThat(library.searchPaths(query, _ -> 0, 9).total()).isEqualTo(count);
  }

  @Test
  void ranksFilesByTheirGuestPaths() throws IOException {
    SearchQuery query = new SearchQuery("index".getBytes(UTF_8), null, "web", false);
    PathRanking inSrv = path -> new String(path, UTF_8).startsWith("/srv/") ? 0 : PathRanking.NONE;
    assertThat(library.searchPaths(query, inSrv, 9).total()).isOne();
  }

  @Test
  void pagesFollowFstab() throws Exception {
    assertThat(visitor.text("/images/web/1")).contains("d1 (vdc)");
    assertThat(visitor.text("/images/web/1/files/boot")).contains("efi/", "vmlinuz");
    assertThat(visitor.text("/images/web/1/files/boot/efi")).contains("Loader");
    assertThat(visitor.text("/images/web/1/files/nfs")).contains("nas:/export");
    assertThat(visitor.text("/images/web/1/files?part=vdd/p0")).contains("www");
    assertThat(visitor.page("/images/web/1/raw/srv/www/index")).isEqualTo("one\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commandsAcceptDiskNames(boolean remote) {
    Path disk = home.resolve("vdd");
    for (String command : List.of("checkout", "deploy")) {
      for (String name : List.of("vdd", "d2", "2")) {
        Path file = target.resolve(command + name);
        Run run = run(remote, command, "web", file.toString(), "--disk", name);
        assertThat(run.status()).as(run.err()).isZero();
        assertThat(file).hasSameBinaryContentAs(disk);
      }
    }
    assertThat(run(remote, "digest", "web", "--disk", "vdd").out())
        .isEqualTo(run(remote, "digest", "web", "--disk", "2").out())
        .isNotEmpty();
    assertThat(new String(run(remote, "clone", "web", "vm" + remote, "--disk", "vdc").out(), UTF_8))
        .contains("10");
    assertThat(run(remote, "digest", "web", "--disk", "vdb").err())
        .contains("no disk 'vdb'; it has d0 (vda), d1 (vdc), d2 (vdd), d3 (vde)");
    assertThat(new String(run(remote, "show", "web").out(), UTF_8)).contains("disk d1 (vdc)");
  }

  @Test
  void rejectsADifferentDiskAsBackingFile() throws IOException {
    checkIn("fewer", DOMAIN, backup("vda", "vdd"), "vda", "vdd");
    String file = target.resolve("overlay").toString();
    Run run =
        run(false, "checkout", "fewer", file, "--disk=vdd", "--format=qcow2", "--backing=web");
    assertThat(run.err()).contains("vdd is not the same disk in web");
  }

  @Test
  void serversAcceptDiskNames() throws Exception {
    assertThat(visitor.page("/api/images/web/1/disks/vdd"))
        .isEqualTo(visitor.page("/api/images/web/1/disks/2"));
    assertThat(visitor.get("/api/images/web/1/disks/vdb").statusCode()).isEqualTo(404);
    try (LiveImages live = new LiveImages(library);
        ByteSource disk =
            new LibraryExports(
                    LibraryServices.of(library), live, List.of(), true, Exports.Admission.ALL)
                .open("web/vdc")) {
      assertThat(disk.size()).isEqualTo(10 << 20);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<backup><disk target='vda'/></backup>",
        "<backup><disk target='vda'/><disk target='vda'/></backup>",
        "<backup><disk target='d1'/><disk target='d0'/></backup>",
        "<backup><disk target='vda'/><disk target='../x'/></backup>",
        "<!DOCTYPE b [<!ENTITY e 'vdb'>]><backup><disk target='vda'/><disk target='&e;'/></backup>",
        "<backup><disk target='vda'/><disk target='vdb'/>"
      })
  void ignoresDiskNamesInAnInvalidAttachment(String backup) throws IOException {
    checkIn("invalid", DOMAIN, backup, "vda", "vdd");
    assertThat(Run.json(home, "show", "invalid").at("/disks/0/target").isNull()).isTrue();
  }
}
