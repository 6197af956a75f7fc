package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code restore} with the test driver of libvirt, which forgets each VM at once. */
@Tag("slow")
public class RestoreCommandTest {
  public static final String LIBVIRT = "--connect=test:///default";

  @TempDir Path home;

  /** Adds a backup of a VM with one disk and UEFI variables to the store in a home directory. */
  public static void addBackup(Path home, String image, int variablesMebibytes) throws IOException {
    addBackup(home, image, "web", uuid(1), variablesMebibytes);
  }

  /** The command that rolls back a stopped VM whose disk is {@code web.raw}, among other VMs. */
  public static String[] replace(Path home, String otherVms, String... options) throws IOException {
    String web = stoppedVm("web", 1, home.resolve("web.raw"));
    Path host = Files.writeString(home.resolve("host.xml"), "<node>" + web + otherVms + "</node>");
    return Stream.concat(
            Stream.of(
                "restore", "web", "--replace", "--no-safety-backup", "--connect=test://" + host),
            Stream.of(options))
        .toArray(String[]::new);
  }

  private static String stoppedVm(String name, int number, Path disk) {
    return """
    <domain type='test' xmlns:test='http://libvirt.org/schemas/domain/test/1.0'>
    <name>%s</name><uuid>%s</uuid><memory>8192</memory><os><type>hvm</type></os>
    <devices><disk><driver name='qemu' type='%s'/><source file='%s'/><target dev='vda'/></disk>
    </devices><test:runstate>5</test:runstate></domain>
    """
        .formatted(name, uuid(number), disk.toString().replaceAll(".*\\.", ""), disk);
  }

  private static String uuid(int number) {
    return "0000000" + number + "-3f0e-4d0c-9a51-6c1f6f1f0001";
  }

  private static void addBackup(
      Path home, String image, String vm, String uuid, int variablesMebibytes) throws IOException {
    addBackup(home, image, vm, uuid, variablesMebibytes, new byte[1 << 20]);
  }

  private static void addBackup(
      Path home, String image, String vm, String uuid, int variablesMebibytes, byte[] data)
      throws IOException {
    ByteArrayOutputStream variables = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(variables)) {
      for (int i = 0; i < variablesMebibytes; i++) {
        out.write(new byte[1 << 20]);
      }
      out.write('v');
    }
    String definition =
        """
        <domain type='test'><name>%s</name><uuid>%s</uuid>
        <memory>8192</memory><os><type>hvm</type>
        <loader type='pflash' readonly='yes'>/usr/bin/env</loader><nvram>%s/old.fd</nvram></os>
        <devices><disk><source file='/old'/><target dev='vda'/></disk></devices></domain>
        """
            .formatted(vm, uuid, home);
    StoredMachine machine =
        new StoredMachine(
            definition,
            "",
            List.of(new StoredMachine.Disk("vda", "", false, "", "", "")),
            variables.toByteArray(),
            false,
            StoredMachine.Origin.UNKNOWN,
            List.of(),
            DroppedRanges.NONE);
    GivenMachine.Disk disk = new GivenMachine.Disk(new MemorySource("vda", data), 512, null);
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      library.checkIn(
          new GivenMachine(List.of(disk), machine.files(), null),
          CheckInRequest.builder(image).build(),
          Progress.none());
    }
  }

  @BeforeEach
  void createStore() throws IOException {
    Run.good(home, "init");
    addBackup(home, "web", 0);
  }

  private void assertRefused(String why, String... words) throws IOException {
    Run run = Run.at(home, words);
    assertThat(run.status()).isNotZero();
    assertThat(run.err()).contains(why).doesNotContain("cannot clean up");
    assertThat(Run.json(home, "live")).isEmpty();
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files).containsExactly(home.resolve(".intarsia"));
    }
  }

  @Test
  void replaceRefusesTheBackingFileOfAnotherVm() throws IOException {
    Path disk = Files.writeString(home.resolve("web.raw"), "x".repeat(512));
    Path clone = home.resolve("clone.qcow2");
    Virsh.qemuImg("create", "-f", "qcow2", "-F", "raw", "-b", "web.raw", clone.toString());
    Run run = Run.at(home, replace(home, stoppedVm("clone", 2, clone)));
    assertThat(run.status()).isOne();
    assertThat(run.err()).contains("is used by vda of clone");
    assertThat(disk).hasContent("x".repeat(512));
  }

  @Test
  void replaceOverwritesARenamedVmOnlyOnRequestOnceItsNameIsReused() throws IOException {
    String data = "x".repeat(512);
    Path old = Files.writeString(home.resolve("old.raw"), data);
    Path other = Files.writeString(home.resolve("new.raw"), data);
    String[] words = replace(home, "", "--allow-different-disk", "--yes");
    Files.writeString(
        home.resolve("host.xml"),
        "<node>" + stoppedVm("archive", 1, old) + stoppedVm("web", 2, other) + "</node>");
    for (String backup : List.of("web", "web@2999-01-01", "web@1")) {
      words[1] = backup;
      assertThat(Run.at(home, words).err()).contains("'web' is another VM", "--name " + uuid(1));
    }
    words[words.length - 1] = "--name=web";
    assertThat(Run.at(home, words).err()).contains("cannot replace 'web'");
    assertThat(old).hasContent(data);

    words[words.length - 1] = "--name=" + uuid(1);
    assertThat(Run.at(home, words).status()).isZero();
    assertThat(old).hasBinaryContent(new byte[1 << 20]);
    assertThat(other).hasContent(data);
  }

  @Test
  void replaceOverwritesADifferentDiskOnlyOnRequest() throws IOException {
    Path disk = Files.writeString(home.resolve("web.raw"), "x".repeat(512));
    List<String> words = new ArrayList<>(List.of(replace(home, "")));
    Run refused = Run.at(home, words.toArray(String[]::new));
    assertThat(refused.status()).isOne();
    assertThat(refused.err()).contains("is a different disk", "--allow-different-disk");
    assertThat(disk).hasContent("x".repeat(512));

    words.add("--allow-different-disk");
    Run.good(home, words.toArray(String[]::new));
    assertThat(disk).hasBinaryContent(new byte[1 << 20]);
  }

  @Test
  void aDryRunPredictsTheNewVmAndCreatesNothing() throws IOException {
    String connect = replace(home, "")[4];
    String copy = "--copy=" + home.resolve("new");
    JsonNode plan = Run.json(home, "restore", "web", copy, "--no-start", connect, "--dry-run");
    assertThat(home.resolve("new")).doesNotExist();
    assertThat(plan.get("suggestedDirectory").asString()).isEqualTo(home.toString());
    assertThat(Run.good(home, "restore", "web", connect, "-n").text())
        .contains("live image web-restored-vda");
    assertThat(Run.json(home, "live")).isEmpty();
    assertThat(
            Run.at(home, "restore", "web", "--copy=" + home + "/host.xml/x", connect, "-n").err())
        .contains("host.xml is not a writable directory");

    JsonNode done = Run.json(home, "restore", "web", copy, "--no-start", connect);
    for (String key : List.of("image", "version", "vm", "besideOriginal", "disks")) {
      assertThat(plan.get(key).toString()).isEqualTo(done.get(key).toString());
    }
  }

  @Test
  void aDryRunOfARollbackMakesItsChecksAndWritesNothing() throws IOException {
    Path disk = Files.writeString(home.resolve("web.raw"), "x".repeat(512));
    Run refused = Run.at(home, replace(home, "", "--dry-run", "--json"));
    assertThat(refused.status()).isOne();
    assertThat(refused.text()).contains("\"refusal\":\"vda (" + disk + ") is a different disk");

    assertThat(Run.good(home, replace(home, "", "--dry-run", "--allow-different-disk")).text())
        .contains("Roll web back to web@1", "no safety backup", "Overwrite vda (" + disk + ")");
    assertThat(disk).hasContent("x".repeat(512));
  }

  @Test
  void replaceDetectsDamageBeforeItWrites() throws IOException {
    byte[] data = new byte[8 << 20];
    new Random(1).nextBytes(data);
    addBackup(home, "web", "web", uuid(1), 0, data);
    try (Stream<Path> files = Files.walk(home.resolve(".intarsia/packs"))) {
      Path pack = files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(pack);
      Arrays.fill(bytes, 4 << 20, 7 << 20, (byte) 0);
      Files.delete(pack);
      Files.write(pack, bytes);
    }
    Path disk = Files.write(home.resolve("web.raw"), new byte[4096]);
    Run run = Run.at(home, replace(home, ""));
    assertThat(run.status()).isEqualTo(3);
    assertThat(run.err()).contains("web@2 cannot be read", "no disk was changed");
    assertThat(disk).hasBinaryContent(new byte[4096]);
  }

  @Test
  void copiesArePrivateAndReplaceNothing() throws IOException {
    Path taken = Files.writeString(home.resolve("web-vda.qcow2"), "mine");
    Run.good(home, "restore", "web", "--copy", home.toString(), "--no-start", LIBVIRT);
    assertThat(taken).hasContent("mine");
    assertThat(home.resolve("old.fd")).doesNotExist();
    assertThat(home.resolve("web-2_VARS.fd")).hasContent("v");
    for (String name : List.of("web-2-vda.qcow2", "web-2_VARS.fd")) {
      assertThat(Files.getPosixFilePermissions(home.resolve(name)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void cleansUpAfterAFailureBeforeTheDisksAreComplete(@TempDir Path other) throws IOException {
    String files = "--copy=" + home.resolve("new/disks");
    String stored = Run.good(home, "cat", "web:attachments:/domain.xml").text();
    Path refused = Files.writeString(other.resolve("refused.xml"), stored.replace("8192", "much"));
    assertRefused(
        "rejected the VM's definition",
        "restore",
        "web",
        files,
        "--definition=" + refused,
        LIBVIRT);
    String nic = "<interface type='bridge'><source bridge='no such'/></interface></devices>";
    Path bridged = Files.writeString(other.resolve("nic.xml"), stored.replace("</devices>", nic));
    assertRefused(
        "--network 'no such'=NEW", "restore", "web", files, "--definition=" + bridged, LIBVIRT);
    assertRefused("does not use 'br0'", "restore", "web", files, "--network=br0=default", LIBVIRT);
    addBackup(home, "large", 129);
    assertRefused("exceed 128 MiB", "restore", "large", files, LIBVIRT);
  }

  @Test
  void keepsTheDisksIfTheVmDoesNotStart() throws IOException {
    Run run = Run.at(home, "--json", "restore", "web", "--copy=" + home, LIBVIRT);
    assertThat(run.status()).isOne();
    assertThat(run.text()).contains("\"started\":false", "\"startError\":\"libvirt");
    assertThat(home.resolve("web-vda.qcow2")).isNotEmptyFile();
  }

  private JsonNode restore(String backup) throws IOException {
    return Run.json(home, "restore", backup, "--copy=" + home, "--no-start", LIBVIRT);
  }

  private String restored(String backup) throws IOException {
    JsonNode result = restore(backup);
    return result.get("image").asString() + "@" + result.get("version");
  }

  @Test
  void resolvesAReusedNameToTheNewestVm() throws IOException {
    addBackup(home, "web-00000002", "web", uuid(2), 0);
    addBackup(home, "web-00000002", "web", uuid(2), 0);
    assertThat(restored("web")).isEqualTo("web-00000002@2");
    assertThat(restore("web@latest").get("warnings").toString()).contains("web@1", uuid(1));
    assertThat(restored("web@1")).isEqualTo("web@1");
    assertThat(restored(uuid(1))).isEqualTo("web@1");
    assertThat(restored(uuid(2) + "@1")).isEqualTo("web-00000002@1");

    addBackup(home, "web", 0);
    assertThat(Run.at(home, "restore", "web", LIBVIRT).err())
        .contains("matches several VMs", "web@2", "web-00000002@2");
  }

  @Test
  void distinguishesVmsOfTheSameNameOnTwoHosts() throws IOException {
    addBackup(home, "second", "web", uuid(2), 0);
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      LibraryServices.of(library)
          .backups()
          .report(new BackupAttempt("web", uuid(1), "kvm1", "web", 1, null, List.of(), null, 0, 0));
      LibraryServices.of(library)
          .backups()
          .report(
              new BackupAttempt("web", uuid(2), "kvm2", "second", 1, null, List.of(), null, 0, 0));
    }
    assertRefused("host kvm2", "restore", "web", LIBVIRT);
    assertThat(restored(uuid(2))).isEqualTo("second@1");
  }

  @Test
  void acceptsVmNamesThatAreInvalidImageNames() throws IOException {
    addBackup(home, "Anna-s-PC-home", "Anna's PC @home", uuid(2), 0);
    assertThat(restore("Anna's PC @home").at("/disks/0/file").asString())
        .endsWith("/Anna-s-PC-home-vda.qcow2");
    assertThat(Run.at(home, "restore", "Anna's PC @home@1", "--copy=" + home, LIBVIRT).err())
        .contains("start 'Anna'\\''s PC @home'");
  }

  @Test
  void explainsUnsupportedRestores() throws IOException {
    Path disk = Files.write(home.resolve("disk.raw"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "plain");
    Files.delete(disk);
    assertRefused("plain@1 is not a backup of a VM", "restore", "plain", LIBVIRT);
    assertRefused("'default' or a date", "restore", "web@yesterday", LIBVIRT);
    assertRefused("'test' already exists", "restore", "web", "--name=test", LIBVIRT);
    assertRefused("--copy DIR", "--store=unix:" + home.resolve("none"), "restore", "web", LIBVIRT);
    assertRefused("on the VM's host", "restore", "web", "--connect=test://host.invalid/default");
  }
}
