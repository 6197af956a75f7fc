package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.archive.ArchiveFiles;
import io.intarsia.formats.image.archive.ArchiveMember;
import io.intarsia.formats.image.archive.ExtraMembers;
import io.intarsia.formats.image.archive.MemberKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** An appliance in an archive; the attachments are its descriptor, manifest and certificate. */
record ApplianceArchive(
    ArchiveFiles files, OvfDescriptor descriptor, List<Attachment> attachments) {
  private static final String DESCRIPTOR = ".ovf";
  private static final String MANIFEST = ".mf";
  private static final String CERTIFICATE = ".cert";

  static ApplianceArchive read(String where, List<ArchiveMember> members) throws IOException {
    ArchiveMember descriptor = null;
    OvfDescriptor parsed = null;
    List<Attachment> attachments = new ArrayList<>();
    for (ArchiveMember member : members) {
      if (isAttachment(member)) {
        attachments.add(attachment(where, member));
        if (descriptor == null && isDescriptor(member)) {
          descriptor = member;
          parsed = OvfDescriptor.parse(where, attachments.getLast().bytes());
        }
      }
    }
    if (descriptor == null || parsed == null) {
      throw new MalformedException(where, "the archive has no OVF descriptor");
    }
    return new ApplianceArchive(
        ArchiveFiles.around(where, members, descriptor), parsed, attachments);
  }

  static boolean isDescriptor(ArchiveMember member) {
    return hasSuffix(member.name(), DESCRIPTOR);
  }

  private static boolean isAttachment(ArchiveMember member) {
    return isDescriptor(member)
        || hasSuffix(member.name(), MANIFEST)
        || hasSuffix(member.name(), CERTIFICATE);
  }

  private static boolean hasSuffix(String name, String suffix) {
    return name.toLowerCase(Locale.ROOT).endsWith(suffix);
  }

  /** For a descriptor, a manifest or another file that is kept beside the disks. */
  static UnsupportedException tooLarge(String where, String name, long bytes) {
    return new UnsupportedException(
        where,
        name
            + " is too large ("
            + bytes
            + " bytes); the limit is "
            + (Attachment.MAX_BYTES >> 20)
            + " MiB. Unpack the archive and check in the disks separately");
  }

  private static Attachment attachment(String where, ArchiveMember member) throws IOException {
    if (member.size() > Attachment.MAX_BYTES) {
      throw tooLarge(where, member.name(), member.size());
    }
    String name = member.name().substring(member.name().lastIndexOf('/') + 1);
    try (ByteSource source = member.open()) {
      return new Attachment(name, source.read(0, (int) member.size()));
    }
  }

  static boolean isManifest(String name) {
    return hasSuffix(name, MANIFEST);
  }

  List<Attachment> manifests() {
    return attachments.stream().filter(attachment -> isManifest(attachment.name())).toList();
  }

  /**
   * Call it when the disks are open; see {@link ExtraMembers#of}. The descriptor's word is taken
   * for CDs, and for unrecognized files that it lists as something other than a disk.
   */
  ExtraMembers extras(Set<ArchiveMember> kept) throws IOException {
    files.members().stream().filter(ApplianceArchive::isAttachment).forEach(files.opened()::add);
    files.opened().addAll(kept);
    Set<ArchiveMember> exempt = new HashSet<>();
    for (String name : descriptor.otherFiles()) {
      for (ArchiveMember part : files.parts(name)) {
        if (hasSuffix(name, ".iso") || MemberKind.of(part) == MemberKind.UNKNOWN) {
          exempt.add(part);
        }
      }
    }
    return ExtraMembers.of(files, exempt);
  }
}
