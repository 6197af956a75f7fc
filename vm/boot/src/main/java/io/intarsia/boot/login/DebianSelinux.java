package io.intarsia.boot.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Makes the credential and the seed take effect under Debian's SELinux policy. Unlike Fedora's, it
 * lets neither systemd-tmpfiles nor a generator open a credential, and it breaks cloud-init's
 * generator, so nothing that is passed to the VM can help.
 *
 * <p>Instead, the guest reads a few directives in place of the licence comment of one systemd unit.
 * They are never written to the clone, so there is nothing to clean up, and the policy stays
 * enforced.
 */
final class DebianSelinux {
  private static final String UNIT = "usr/lib/systemd/system/systemd-tmpfiles-setup.service";
  private static final int SECTOR = 512;

  /** runcon prevents the transition to the confined domain of systemd-tmpfiles. */
  private static final String READ_CREDENTIAL =
      """
      [Service]
      ExecStartPre=-runcon -t initrc_t systemd-tmpfiles --create %d/tmpfiles.extra
      """;

  /** The seed can only be mounted on a directory with the label of a mount point. */
  private static final String START_CLOUD_INIT =
      """
      [Unit]
      Wants=cloud-init.target
      Before=cloud-init-main.service cloud-init-local.service
      [Service]
      ExecStartPre=-mkdir -p --context=system_u:object_r:mnt_t:s0 /run/cloud-init/tmp /run/intarsia-seed
      """;

  private DebianSelinux() {}

  /** A failure is only a warning, because the guest's policy may have been extended. */
  static void prepare(Launch launch, GuestFiles guest, Clones clones, Consumer<String> notes)
      throws IOException {
    if (!guest.enforcesDebianPolicy()) {
      return;
    }
    String directives =
        "# Patched by intarsia run\n"
            + (launch.seed() ? START_CLOUD_INIT : "")
            + (launch.credential() ? READ_CREDENTIAL : "");
    try {
      patchRoot(guest.library().show(guest.image()).disks(), clones, directives);
    } catch (IOException e) {
      notes.accept(
          "Debian's SELinux policy will probably prevent the login, because %s; set SELINUX=permissive in /etc/selinux/config with 'intarsia edit'"
              .formatted(e.getMessage()));
    }
  }

  private static void patchRoot(List<DiskDetails> disks, Clones clones, String directives)
      throws IOException {
    for (int number = 0; number < disks.size(); number++) {
      for (PartitionDetails partition : disks.get(number).partitions()) {
        Long start = partition.offset();
        if (partition.root() && start != null) {
          try (ByteSource disk = clones.openDisk(number)) {
            // The file system may have grown since the clone was made.
            long unit = start + findUnit(disk.slice(partition.name(), start, disk.size() - start));
            clones.patch(number, unit, replaceComment(disk.read(unit, SECTOR), directives));
            return;
          }
        }
      }
    }
    throw new LibraryException("the root file system is not contiguous on one disk");
  }

  /** The offset of the unit's first sector. Btrfs would reject a patch, as it has checksums. */
  private static long findUnit(ByteSource volume) throws IOException {
    FileSystemReader reader = FileSystems.recognise(volume).orElse(null);
    FileSystem files = reader == null ? null : reader.open(volume);
    if (files == null || !files.type().matches("ext[234]|xfs")) {
      throw new LibraryException("the root file system is neither ext2/3/4 nor XFS");
    }
    Inode file = files.root();
    for (String name : UNIT.split("/", -1)) {
      file = child(files, file, name);
    }
    List<Extent> first = new ArrayList<>();
    files.extents(
        file,
        extent -> {
          if (extent.fileOffset() == 0 && extent.kind() == Extent.Kind.PLAIN) {
            first.add(extent);
          }
        });
    if (first.isEmpty()) {
      throw cannotPatch();
    }
    return first.getFirst().diskOffset();
  }

  private static Inode child(FileSystem files, Inode directory, String name) throws IOException {
    List<Long> found = new ArrayList<>();
    files.list(
        directory,
        (entry, inode) -> {
          if (new String(entry, ISO_8859_1).equals(name)) {
            found.add(inode);
          }
        });
    if (found.isEmpty()) {
      throw cannotPatch();
    }
    return files.inode(found.getFirst());
  }

  /** The directives, padded to the length of the comment with which the sector starts. */
  private static byte[] replaceComment(byte[] sector, String directives) throws IOException {
    String text = new String(sector, ISO_8859_1);
    int length = text.indexOf("[Unit]\n");
    if (length < directives.length()
        || !text.substring(0, length).lines().allMatch(line -> line.matches("(#.*)?"))) {
      throw cannotPatch();
    }
    return (directives + "\n".repeat(length - directives.length())).getBytes(ISO_8859_1);
  }

  private static LibraryException cannotPatch() {
    return new LibraryException("/" + UNIT + " is missing or has been modified");
  }
}
