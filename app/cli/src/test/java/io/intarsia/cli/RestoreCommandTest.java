package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.StoredMachine;
import io.intarsia.bytes.MemorySource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code restore} with the test driver of libvirt, which forgets each VM at once. */
class RestoreCommandTest {
  static final String LIBVIRT = "--connect=test:///default";

  @TempDir Path home;

  /** Adds the backup of a VM with a disk and a firmware to the store in a home directory. */
  static void addBackup(Path home, String image, int variablesMebibytes) throws IOException {
    ByteArrayOutputStream variables = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(variables)) {
      for (int i = 0; i < variablesMebibytes; i++) {
        out.write(new byte[1 << 20]);
      }
      out.write('v');
    }
    String definition =
        """
        <domain type='test'><name>web</name><uuid>0b7c1a52-3f0e-4d0c-9a51-6c1f6f1f0001</uuid>
        <memory>8192</memory><os><type>hvm</type>
        <loader type='pflash' readonly='yes'>/usr/bin/env</loader><nvram>%s/old.fd</nvram></os>
        <devices><disk><source file='/old'/><target dev='vda'/></disk></devices></domain>
        """
            .formatted(home);
    StoredMachine machine =
        new StoredMachine(
            definition,
            "",
            List.of(new StoredMachine.Disk("vda", "", false)),
            variables.toByteArray());
    GivenMachine.Disk disk =
        new GivenMachine.Disk(new MemorySource("vda", new byte[1 << 20]), 512, null);
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      library.checkIn(
          new GivenMachine(List.of(disk), machine.files(), null),
          new CheckInRequest(
              null, image, null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null),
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
    assertThat(run.err()).contains(why).doesNotContain("left behind");
    assertThat(Run.json(home, "live")).isEmpty();
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files).containsExactly(home.resolve(".intarsia"));
    }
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
  void aFailureLeavesNothing() throws IOException {
    String files = "--copy=" + home.resolve("new/disks");
    assertRefused("the VM does not start", "restore", "web", files, LIBVIRT);
    assertRefused("the VM does not start", "restore", "web", LIBVIRT);
    assertThat(ProcessHandle.current().children())
        .noneMatch(child -> child.info().commandLine().orElse("").contains(home.toString()));
    addBackup(home, "large", 129);
    assertRefused("more than 128 MiB", "restore", "large", files, LIBVIRT);
  }

  @Test
  void saysWhatItCannotDo() throws IOException {
    Path disk = Files.write(home.resolve("disk.raw"), new byte[4096]);
    Run.good(home, "checkin", disk.toString(), "plain");
    Files.delete(disk);
    assertRefused("plain@1 is no backup of a VM", "restore", "plain", LIBVIRT);
    assertRefused("'test' exists already", "restore", "web", "--name=test", LIBVIRT);
    assertRefused("--copy DIR", "--store=unix:" + home.resolve("none"), "restore", "web", LIBVIRT);
    assertRefused("on the VM's host", "restore", "web", "--connect=test://host.invalid/default");
  }
}
