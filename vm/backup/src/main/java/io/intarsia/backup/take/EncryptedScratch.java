package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/**
 * Creates scratch files that are encrypted with a random key, which is never written to disk.
 * libvirt could create them itself, but QEMU would then spend several seconds on key derivation
 * while the guest is frozen. A random key needs no stretching.
 */
public final class EncryptedScratch {
  private static final int KEY_BYTES = 32;

  /** QEMU fails now and then if the kernel reports no CPU time for its PBKDF benchmark. */
  public static final int ATTEMPTS = 10;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Virsh virsh;
  private final String secret;
  private final String key;

  public EncryptedScratch(Virsh virsh, Vm vm) {
    this.virsh = virsh;
    // With a fixed UUID, the next backup replaces the secret of one that was killed.
    byte[] name = ("intarsia-scratch-" + vm.uuid()).getBytes(StandardCharsets.UTF_8);
    this.secret = UUID.nameUUIDFromBytes(name).toString();
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    this.key = HexFormat.of().formatHex(random);
  }

  /** Creates the scratch file of a disk, for {@code backup-begin --reuse-external}. */
  void create(VmDisk disk, Path file, long sizeBytes) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    if (!disk.isEncrypted()) {
      Virsh.qemuImg("create", "-f", "qcow2", file.toString(), Long.toString(sizeBytes));
    } else {
      format(file, sizeBytes);
    }
  }

  public String key() {
    return key;
  }

  /** Makes a file an empty, encrypted qcow2 image. */
  public void format(Path file, long sizeBytes) throws IOException {
    String options = "encrypt.format=luks,encrypt.key-secret=key,encrypt.iter-time=1";
    List<String> command = new ArrayList<>(List.of("qemu-img", "create", "-f", "qcow2"));
    command.addAll(List.of("--object", "secret,id=key,file=/dev/stdin", "-o", options));
    command.addAll(List.of(file.toString(), Long.toString(sizeBytes)));
    try {
      HostProgram.Outcome outcome;
      int attempts = 0;
      do {
        outcome = HostProgram.await(Virsh.start(command), key, TIMEOUT);
      } while (outcome.status() != 0 && ++attempts < ATTEMPTS);
      if (outcome.status() != 0) {
        throw new LibvirtException(outcome.errors());
      }
    } catch (TimeoutException e) {
      throw new LibvirtException("'qemu-img create' timed out");
    }
  }

  /** Gives libvirt the key, as a secret that it keeps in memory and reveals only to QEMU. */
  public void defineSecret() throws IOException {
    Xml document = Xml.create("secret").set("ephemeral", "yes").set("private", "yes");
    document.add("uuid").setText(secret);
    document.add("description").setText("Intarsia backup scratch files");
    virsh.send(document.toString(), "secret-define", Virsh.DOCUMENT);
    virsh.send(key, "secret-set-value", secret, "--file", Virsh.DOCUMENT, "--plain");
  }

  /** Adds the encryption to a {@code scratch} or {@code source} element. */
  public void describe(Xml scratch) {
    Xml encryption = scratch.add("encryption").set("format", "luks");
    encryption.add("secret").set("type", "passphrase").set("uuid", secret);
  }

  public void undefineSecret() throws IOException {
    try {
      virsh.run("secret-undefine", secret);
    } catch (LibvirtException e) {
      // It was never defined, or was lost when the daemon restarted.
    }
  }
}
