package io.intarsia.boot.machine;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Detects a guest's software from the files in its root file system. */
public record GuestFiles(LibraryServices library, ImageReference image) {
  private static final int MAX_TEXT_BYTES = 1 << 20;

  /** False if the file system is encrypted, unknown or not indexed. */
  public boolean areReadable() throws IOException {
    return hasAny("/");
  }

  public boolean hasCloudInit() throws IOException {
    return hasAny("/etc/cloud/cloud.cfg")
        && hasAny("/usr/bin/cloud-init", "/usr/local/bin/cloud-init")
        && !hasAny("/etc/cloud/cloud-init.disabled");
  }

  /** The file came with systemd 252, as did the credential {@code tmpfiles.extra}. */
  public boolean acceptsCredentials() throws IOException {
    return hasAny("/usr/lib/tmpfiles.d/provision.conf");
  }

  public boolean hasSystemd() throws IOException {
    return hasAny("/usr/bin/systemctl", "/bin/systemctl");
  }

  public boolean hasGuestAgent() throws IOException {
    return hasAny("/usr/sbin/qemu-ga", "/usr/bin/qemu-ga");
  }

  public boolean hasSshServer() throws IOException {
    return hasAny("/usr/sbin/sshd", "/usr/bin/sshd");
  }

  /** Whether netplan is installed without ifupdown, which cloud-init may prefer. */
  public boolean hasOnlyNetplan() throws IOException {
    return hasAny("/usr/sbin/netplan") && !hasAny("/sbin/ifup", "/usr/sbin/ifup");
  }

  /** An empty file makes systemd generate an ID for each machine that is made from the image. */
  public boolean hasEmptyMachineId() throws IOException {
    return has("/etc/machine-id", size -> size == 0);
  }

  /** Whether root's password is locked in the way that makes sshd refuse even keys. */
  public boolean hasLockedRoot() throws IOException {
    return hasLine("/etc/shadow", "root:!.*");
  }

  public boolean hasPamForSshd() throws IOException {
    return hasAny("/etc/pam.d/sshd", "/usr/lib/pam.d/sshd", "/etc/pam.d/other");
  }

  /** Debian and Ubuntu call their SELinux policy "default"; Fedora and SUSE say "targeted". */
  public boolean enforcesDebianPolicy() throws IOException {
    String config = "/etc/selinux/config";
    return hasLine(config, "SELINUXTYPE=default") && hasLine(config, "(?i)SELINUX=enforcing");
  }

  boolean isWindows() throws IOException {
    return hasAny("/Windows/System32/ntoskrnl.exe");
  }

  /** The names of the files in which UEFI looks for a loader if it has no boot entry. */
  List<String> fallbackLoaders(List<PartitionDetails> efiPartitions) throws IOException {
    List<String> names = new ArrayList<>();
    for (PartitionDetails partition : efiPartitions) {
      for (String directory : List.of("/EFI/BOOT", "/EFI/Boot", "/EFI/boot", "/efi/boot")) {
        names.addAll(list(partition.name(), directory));
      }
    }
    return names;
  }

  /** The names in a directory of a partition, or else of the root file system; none if missing. */
  List<String> list(@Nullable String partition, String directory) throws IOException {
    List<String> names = new ArrayList<>();
    try {
      library.ls(
          new PathReference(image, partition, directory.getBytes(StandardCharsets.UTF_8)),
          false,
          entry -> {
            String path = new String(entry.path(), StandardCharsets.UTF_8);
            names.add(path.substring(path.lastIndexOf('/') + 1));
          });
      return names;
    } catch (LibraryException e) {
      return List.of();
    }
  }

  private boolean hasLine(String path, String pattern) throws IOException {
    ByteArrayOutputStream text =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, Math.min(length, MAX_TEXT_BYTES - count));
          }
        };
    try {
      library.cat(new PathReference(image, null, path.getBytes(StandardCharsets.UTF_8)), text);
    } catch (LibraryException e) {
      return false;
    }
    return text.toString(StandardCharsets.UTF_8)
        .lines()
        .anyMatch(line -> line.strip().matches(pattern));
  }

  private boolean hasAny(String... paths) throws IOException {
    for (String path : List.of(paths)) {
      if (has(path, _ -> true)) {
        return true;
      }
    }
    return false;
  }

  private boolean has(String path, LongPredicate size) throws IOException {
    try {
      long[] last = {0};
      byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
      library.ls(new PathReference(image, null, bytes), false, entry -> last[0] = entry.size());
      return size.test(last[0]);
    } catch (LibraryException e) {
      return false; // The file is missing, or the version has no readable root file system.
    }
  }
}
