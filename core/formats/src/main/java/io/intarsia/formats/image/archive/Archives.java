package io.intarsia.formats.image.archive;

import io.intarsia.bytes.IoFunction;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.FileReferences;
import io.intarsia.formats.image.vmdk.VmdkImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Selects the disk image among an archive's members. */
public final class Archives {
  /** Advice for an archive that cannot be read as an image. */
  public static final String UNPACK_IT = "unpack the archive and check in the disk image";

  /** Advice for a disk that was mistaken for an archive. */
  public static final String NO_ARCHIVE =
      "if the file is actually a raw disk, use --format raw (decompress it first if necessary)";

  static final String CHECK_IN_EACH =
      "unpack it and check in each disk (for a disk with snapshots or extents, specify the file that the VM uses and add --allow-backing DIR)";

  private static final int MAX_NAMED = 10;
  private static final int MAX_HEAD_BYTES = 1 << 20;
  private static final int SIGNATURE_BYTES = 512;

  private Archives() {}

  /** Whether a member is macOS metadata, such as an AppleDouble file. */
  static boolean isMacOsMetadata(String name) {
    String last = baseName(name);
    return last.startsWith("._") || last.equals(".DS_Store") || name.startsWith("__MACOSX/");
  }

  static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * The only member that can be the archive's disk; otherwise the exception lists the files. Once
   * it is open, {@link ExtraMembers#of} checks that it has used all disk data.
   */
  public static ArchiveMember disk(String where, List<ArchiveMember> members) throws IOException {
    List<ArchiveMember> disks = new ArrayList<>();
    for (ArchiveMember member : withoutVmdkParts(members)) {
      MemberKind kind = MemberKind.of(member);
      if (kind == MemberKind.DISK || kind == MemberKind.LIKELY_DISK) {
        disks.add(member);
      }
    }
    disks = narrow(narrow(disks, ExtraMembers::canKeep), ArchiveMember::isBlank);
    List<ArchiveMember> certain =
        without(disks, member -> MemberKind.of(member) != MemberKind.DISK);
    if (certain.size() == 1) {
      return certain.getFirst();
    }
    if (disks.size() > 1) {
      throw new UnsupportedException(
          where,
          "the archive contains %d disk images (%s); %s; %s"
              .formatted(disks.size(), names(disks), CHECK_IN_EACH, NO_ARCHIVE));
    }
    if (disks.isEmpty() || !outweighsTheRest(disks.getFirst(), members)) {
      String others = members.isEmpty() ? "" : ", only " + names(members);
      throw new UnsupportedException(
          where, "the archive contains no disk image" + others + "; " + NO_ARCHIVE);
    }
    ArchiveMember disk = disks.getFirst();
    if (ExtraMembers.canKeep(disk) || DiskEvidence.isCd(disk)) {
      requireNoBlankDisk(where, disk, members);
    }
    return disk;
  }

  /** Firmware or a CD must not take the place of a disk that has no data. */
  private static void requireNoBlankDisk(
      String where, ArchiveMember chosen, List<ArchiveMember> members) throws IOException {
    for (ArchiveMember other : without(members, chosen::equals)) {
      boolean mayBeTheDisk =
          switch (MemberKind.of(other)) {
            case DISK -> true;
            case LIKELY_DISK -> other.size() >= chosen.size() || DiskEvidence.isDisk(other);
            default -> other.size() == 0 && MemberKind.hasDiskName(other);
          };
      if (mayBeTheDisk && other.isBlank()) {
        throw new UnsupportedException(
            where,
            "%s in the archive holds no data, and %s does not look like a hard disk; %s"
                .formatted(other.name(), chosen.name(), UNPACK_IT));
      }
    }
  }

  /** An archive of a directory tree may happen to contain one name that suits a disk. */
  private static boolean outweighsTheRest(ArchiveMember disk, List<ArchiveMember> members)
      throws IOException {
    List<ArchiveMember> rest = without(members, disk::equals);
    return disk.size() >= size(rest)
        || (rest.size() <= ExtraMembers.MAX_EXAMINED
            && disk.size()
                >= size(
                    without(
                        rest,
                        member ->
                            MemberKind.of(member) == MemberKind.BOOT_FILE || member.isBlank())));
  }

  private static long size(List<ArchiveMember> members) {
    return members.stream().mapToLong(ArchiveMember::size).sum();
  }

  /** Drops the unlikely ones of several candidates, unless none would remain. */
  private static List<ArchiveMember> narrow(
      List<ArchiveMember> candidates, IoFunction<ArchiveMember, Boolean> isUnlikely)
      throws IOException {
    if (candidates.size() < 2 || candidates.size() > ExtraMembers.MAX_EXAMINED) {
      return candidates;
    }
    List<ArchiveMember> rest = without(candidates, isUnlikely);
    return rest.isEmpty() ? candidates : rest;
  }

  private static List<ArchiveMember> without(
      List<ArchiveMember> members, IoFunction<ArchiveMember, Boolean> isDropped)
      throws IOException {
    List<ArchiveMember> rest = new ArrayList<>();
    for (ArchiveMember member : members) {
      if (!isDropped.apply(member)) {
        rest.add(member);
      }
    }
    return rest;
  }

  /** Omits extents and parents, which leaves the newest disk of each snapshot chain. */
  private static List<ArchiveMember> withoutVmdkParts(List<ArchiveMember> members)
      throws IOException {
    Set<String> unreferenced = new HashSet<>();
    members.forEach(member -> unreferenced.add(key(member.name())));
    for (ArchiveMember member : members) {
      if (ContainerSignatures.isContainer(member.head(SIGNATURE_BYTES))) {
        for (String name : VmdkImage.references(member.head(MAX_HEAD_BYTES))) {
          FileReferences.spellings(name).stream()
              .map(Archives::key)
              .filter(key -> !key.equals(key(member.name())))
              .forEach(unreferenced::remove);
        }
      }
    }
    return members.stream().filter(member -> unreferenced.contains(key(member.name()))).toList();
  }

  private static String key(String path) {
    return ArchiveFiles.normal(baseName(path));
  }

  static String names(List<ArchiveMember> members) {
    String first =
        String.join(", ", members.stream().limit(MAX_NAMED).map(ArchiveMember::name).toList());
    int more = members.size() - MAX_NAMED;
    return more > 0 ? first + " and " + more + " more" : first;
  }
}
