package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Attachment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What becomes of the members of an archive that its image does not use.
 *
 * @param kept small unknown files, under their base names
 * @param leftOut one phrase for each of the others
 */
public record ExtraMembers(List<Attachment> kept, List<String> leftOut) {
  /** Enough for a floppy or for UEFI firmware. */
  static final int MAX_BYTES = 4 << 20;

  /** Limits how many members are read in full. */
  static final int MAX_EXAMINED = 1000;

  private static final int MAX_TOTAL_BYTES = 32 << 20;
  private static final int MAX_LEFT_OUT = 100;
  private static final int MAX_NAME_BYTES = 240;

  /** Invalid names, and those that mark a version as a VM backup or a Vagrant box. */
  private static final Set<String> RESERVED =
      Set.of("", ".", "..", "domain.xml", "backup.xml", "metadata.json");

  /**
   * Call it when the disks are open.
   *
   * @param dispensable members that the caller knows to be safe to leave out
   * @throws UnsupportedException if another one is a disk, or is unknown and cannot be kept
   */
  public static ExtraMembers of(ArchiveFiles files, Set<ArchiveMember> dispensable)
      throws IOException {
    List<ArchiveMember> used = files.members().stream().filter(files.opened()::contains).toList();
    Set<String> usedNames = Set.copyOf(used.stream().map(ArchiveMember::name).toList());
    List<Attachment> kept = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    List<ArchiveMember> lost = new ArrayList<>();
    long roomBytes = MAX_TOTAL_BYTES;
    int examined = 0;
    for (ArchiveMember member : files.members()) {
      if (files.opened().contains(member)) {
        continue;
      }
      String phrase = "the member " + member.name() + " of the archive";
      MemberKind kind = MemberKind.of(member);
      if (kind == MemberKind.NOT_A_DISK) {
        leftOut.add(phrase);
      } else if (usedNames.contains(member.name())) {
        lost.add(member); // tar appends a file's newer state under the same name
      } else if (++examined > MAX_EXAMINED) {
        lost.add(member);
      } else if (member.isBlank()) {
        leftOut.add(phrase + " (only zeros)");
      } else if (member.size() <= roomBytes && canKeep(member)) {
        kept.add(attachment(member));
        roomBytes -= member.size();
      } else if (dispensable.contains(member)
          || (kind == MemberKind.BOOT_FILE && !DiskEvidence.isDisk(member))) {
        leftOut.add(phrase);
      } else {
        lost.add(member);
      }
    }
    if (!lost.isEmpty()) {
      throw new UnsupportedException(
          files.where(),
          "besides %s, the archive contains %s, which may hold disk data; %s"
              .formatted(Archives.names(used), Archives.names(lost), Archives.CHECK_IN_EACH));
    }
    return new ExtraMembers(kept, leftOut.stream().limit(MAX_LEFT_OUT).toList());
  }

  static boolean canKeep(ArchiveMember member) throws IOException {
    return member.size() <= MAX_BYTES && !DiskEvidence.isDisk(member);
  }

  private static Attachment attachment(ArchiveMember member) throws IOException {
    String name = Archives.baseName(member.name()).replace('\0', '_');
    boolean fits = name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
    try (ByteSource source = member.open()) {
      return new Attachment(fits ? name : "member", source.read(0, (int) member.size()));
    }
  }

  /** The image's own attachments and the kept members, which are numbered if a name is taken. */
  public List<Attachment> addedTo(List<Attachment> own) {
    List<Attachment> all = new ArrayList<>(own);
    Set<String> taken = new HashSet<>(RESERVED);
    own.forEach(file -> taken.add(file.name()));
    for (Attachment file : kept) {
      String name = file.name();
      for (int number = 2; !taken.add(name); number++) {
        name = number + "-" + file.name();
      }
      all.add(new Attachment(name, file.bytes()));
    }
    return all;
  }
}
