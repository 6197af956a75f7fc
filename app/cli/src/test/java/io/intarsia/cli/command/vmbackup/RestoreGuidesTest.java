package io.intarsia.cli.command.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.Run;
import io.intarsia.cli.Transcript;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the transcripts of the guides on restoring and disaster recovery, with libvirt's test
 * driver. A directory stands for the bucket.
 */
@Tag("slow")
class RestoreGuidesTest {
  private final Random random = new Random(1);

  @TempDir Path home;

  @BeforeEach
  void backUpThreeNights() throws Exception {
    Run.good(home, "init");
    Path orders = Files.createDirectories(home.resolve("tree/srv")).resolve("orders.csv");
    backUp("template", "template.raw");
    Files.writeString(orders, "1,tea\n");
    backUp("web", "monday.raw");
    Files.writeString(orders, "1,tea\n2,milk\n");
    backUp("web", "tuesday.raw");
    Files.delete(orders);
    backUp("web", "wednesday.raw");
  }

  @Test
  void restoresAFileAndAVm() throws Exception {
    Transcript guide = transcript("restore.md").path("/root/restored", home.resolve("files"));
    guide.checkNext();
    assertThat(home.resolve("files/orders.csv")).hasContent("1,tea\n2,milk\n");

    guide.checkNext();
    Transcript.shell(home, "qemu-img compare tuesday.raw disks/web-vda.qcow2");

    Files.writeString(home.resolve("host.xml"), host(definition("web")));
    guide.checkRest();
  }

  @Test
  void recoversFromAMirrorWithOnlyTheRecoveryKey() throws Exception {
    String store = "--store=" + home.resolve("lost");
    String key = "--key-file=" + Files.writeString(home.resolve("lost.key"), "a lost passphrase");
    String recoveryKey =
        Run.json(home, store, key, "init", "--encrypt").get("recoveryKey").asString();
    Run pull = Run.at(home, store, key, "pull", "--all", home + "/.intarsia");
    assertThat(pull.status()).as(pull.err()).isZero();
    Run mirror = Run.at(home, store, key, "mirror", home + "/bucket");
    assertThat(mirror.status()).as(mirror.err()).isZero();
    Transcript.shell(home, "rm -rf .intarsia lost lost.key");

    Path keyFile = Files.writeString(home.resolve("backup.key"), recoveryKey + "\n");
    transcript("disaster-recovery.md")
        .path("s3:bucket/images", home.resolve("bucket"))
        .path("/var/lib/intarsia", home.resolve("recovered"))
        .variable("INTARSIA_STORE", home.resolve("recovered").toString())
        .variable("INTARSIA_KEY_COMMAND", "cat " + keyFile)
        .mask("intarsia: the store is restored and can be used.*\n", "")
        .checkRest();
    Transcript.shell(home, "qemu-img compare template.raw disks/template-vda.qcow2");
  }

  /** Masks what depends on the clock, the user, or the layout that mke2fs has chosen. */
  private Transcript transcript(String guide) throws IOException {
    Path host = Files.writeString(home.resolve("host.xml"), host(""));
    return new Transcript("docs/guides/" + guide, home)
        .option("restore", "--connect=test://" + host)
        .path("/var/lib/libvirt/images", home.resolve("disks"))
        .mask("UUID \\S+", "UUID")
        .mask("52:54:00:\\S+", "MAC")
        .mask("test://\\S+", "qemu:///system")
        .mask("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d", "TIME")
        .mask("(?m)TIME +\\S+$", "TIME OWNER")
        .mask("[\\d.]+ ([KM]i)?B", "SIZE")
        .mask("[1-9]\\d* (chunks|files)", "N $1")
        .mask(" +", " ");
  }

  private static String host(String vms) {
    return "<node><network><name>lan</name></network>" + vms + "</node>";
  }

  private static String definition(String vm) {
    return """
    <domain type='test'><name>%s</name><uuid>%s</uuid>
    <memory>8192</memory><os><type>hvm</type></os>
    <devices><disk><source file='/old'/><target dev='vda'/></disk>
    <interface type='network'><mac address='52:54:00:12:34:56'/><source network='lan'/></interface>
    </devices></domain>
    """
        .formatted(vm, new UUID(1, vm.hashCode()));
  }

  /** Stores the guest's files as a backup. The test driver cannot export disks. */
  private void backUp(String vm, String diskFile) throws Exception {
    byte[] database = new byte[1 << 20];
    random.nextBytes(database);
    Files.write(home.resolve("tree/srv/shop.db"), database);
    Transcript.shell(home, "mke2fs -q -t ext4 -b 4096 -d tree " + diskFile + " 16M");
    MemorySource disk = new MemorySource("vda", Files.readAllBytes(home.resolve(diskFile)));
    StoredMachine machine =
        new StoredMachine(
            definition(vm),
            "",
            List.of(new StoredMachine.Disk("vda", "", false, "", "", "")),
            null,
            false,
            StoredMachine.Origin.UNKNOWN,
            List.of(),
            DroppedRanges.NONE);
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      library.checkIn(
          new GivenMachine(List.of(new GivenMachine.Disk(disk, 512, null)), machine.files(), null),
          CheckInRequest.builder(vm).build(),
          Progress.none());
    }
  }
}
