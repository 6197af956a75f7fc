package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingOpener;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.FileReferences;
import io.intarsia.formats.image.FileRuns;
import io.intarsia.formats.image.archive.ArchiveFiles;
import io.intarsia.formats.image.archive.ArchiveMember;
import io.intarsia.formats.image.archive.Archives;
import io.intarsia.formats.image.archive.ExtraMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An opened appliance: an OVA archive, an OVF descriptor with its files, or a Vagrant box. */
public record ApplianceImage(
    String format,
    ByteSource file,
    ApplianceDisks opened,
    List<Attachment> attachments,
    List<String> unusedMembers,
    List<String> ownNotes)
    implements DiskImage {
  public static final String OVA = "ova";
  public static final String OVF = "ovf";
  public static final String BOX = "box";

  /** An archive is not an appliance if more files than this precede its descriptor. */
  private static final int MAX_BEFORE_DESCRIPTOR = 64;

  /** Whether one of the first files of an archive is an OVF descriptor. */
  public static boolean isAppliance(List<ArchiveMember> members) {
    return members.stream().limit(MAX_BEFORE_DESCRIPTOR).anyMatch(ApplianceArchive::isDescriptor);
  }

  /**
   * Opens an archive, which the image then owns; when opening fails the file stays open. Reads all
   * of it when it has a manifest.
   *
   * @param members of the archive
   * @param opener opens the disks inside
   * @param checksFiles whether to verify the manifest's digests and require every disk
   * @throws MalformedException if a file's digest differs from the manifest's
   */
  public static ApplianceImage openArchive(
      ByteSource file, List<ArchiveMember> members, BackingOpener opener, boolean checksFiles)
      throws IOException {
    return openArchive(file, members, opener, checksFiles, null);
  }

  private static ApplianceImage openArchive(
      ByteSource file,
      List<ArchiveMember> members,
      BackingOpener opener,
      boolean checksFiles,
      @Nullable VagrantBox box)
      throws IOException {
    ApplianceArchive archive = ApplianceArchive.read(file.description(), members);
    List<String> notes = new ArrayList<>();
    if (checksFiles) {
      notes.addAll(OvfManifest.checkAll(archive.files(), archive.manifests()));
      archive.files().opened().clear(); // verifying a member does not store it
    }
    List<String> leftOut = new ArrayList<>();
    List<Attachment> attachments = new ArrayList<>();
    ApplianceDisks disks =
        ApplianceDisks.of(
            file.description(),
            opener,
            all -> {
              notes.addAll(all.openAll(archive.descriptor(), archive.files(), !checksFiles));
              ExtraMembers extras = archive.extras(box == null ? Set.of() : boxFiles(members));
              leftOut.addAll(extras.leftOut());
              attachments.addAll(extras.addedTo(box == null ? archive.attachments() : box.files()));
            });
    return new ApplianceImage(OVA, file, disks, attachments, leftOut, notes);
  }

  private static Set<ArchiveMember> boxFiles(List<ArchiveMember> members) {
    return Set.copyOf(members.stream().filter(VagrantBox::isAttachment).toList());
  }

  /** Opens an archive like {@link #openArchive} if it is a Vagrant box; else returns null. */
  public static @Nullable ApplianceImage openBox(
      ByteSource file, List<ArchiveMember> members, BackingOpener opener, boolean checksFiles)
      throws IOException {
    VagrantBox box = VagrantBox.read(members);
    if (box == null) {
      return null;
    }
    if (box.isKeptWhole() && isAppliance(members)) {
      ApplianceImage ova = openArchive(file, members, opener, checksFiles, box);
      return new ApplianceImage(BOX, file, ova.opened, ova.attachments, List.of(), ova.ownNotes);
    }
    String where = file.description();
    var names = box.isKeptWhole() ? List.of(Archives.disk(where, members).name()) : box.disks();
    ArchiveFiles files = new ArchiveFiles(where, members, "", new HashSet<>(boxFiles(members)));
    List<Attachment> attachments = new ArrayList<>();
    ApplianceDisks disks =
        ApplianceDisks.of(
            where,
            opener,
            all -> {
              for (String name : names) {
                all.add(files.open(name));
              }
              attachments.addAll(ExtraMembers.of(files, Set.of()).addedTo(box.files()));
            });
    return new ApplianceImage(BOX, file, disks, attachments, List.of(), List.of());
  }

  /**
   * Opens a descriptor; the image then owns its file, and when opening fails the file stays open.
   *
   * @param files opens the disks that it names
   * @param opener reads them
   */
  public static ApplianceImage openDescriptor(
      ByteSource file, BackingFiles files, BackingOpener opener) throws IOException {
    String where = file.description();
    if (file.size() > Attachment.MAX_BYTES) {
      throw ApplianceArchive.tooLarge(where, "the OVF descriptor", file.size());
    }
    byte[] bytes = file.read(0, (int) file.size());
    OvfDescriptor parsed = OvfDescriptor.parse(where, bytes);
    Attachment attachment = new Attachment(where.substring(where.lastIndexOf('/') + 1), bytes);
    files.expect(parsed.fileNames());
    ApplianceDisks disks =
        ApplianceDisks.of(where, opener, all -> all.open(parsed, at -> openReference(files, at)));
    return new ApplianceImage(OVF, file, disks, List.of(attachment), List.of(), List.of());
  }

  private static BackingFiles.Backing openReference(BackingFiles files, String name)
      throws IOException {
    List<String> spellings = FileReferences.spellings(name);
    try {
      return files.open(name);
    } catch (IOException e) {
      if (spellings.size() == 1) {
        throw e;
      }
      return files.open(spellings.getLast());
    }
  }

  @Override
  public ByteSource disk() {
    return opened.disks.getFirst();
  }

  @Override
  public List<ByteSource> disks() {
    return List.copyOf(opened.disks);
  }

  @Override
  public List<Integer> sectorBytes() {
    return List.copyOf(opened.sectorBytes);
  }

  @Override
  public void visitRuns(FileRuns runs) throws IOException {
    if (opened.startIn(file) >= 0) {
      runs.startAt(opened.startIn(file));
      opened.images.getFirst().visitRuns(runs);
    }
  }

  @Override
  public @Nullable ApplianceImage wholeBox() {
    VagrantBox box = VagrantBox.of(attachments);
    return box != null && box.isKeptWhole() && opened.startIn(file) >= 0 ? this : null;
  }

  @Override
  public List<String> leftOut() {
    List<String> phrases = new ArrayList<>(unusedMembers);
    for (DiskImage image : opened.images) {
      phrases.addAll(image.leftOut());
      image
          .attachments()
          .forEach(file -> phrases.add("the member " + file.name() + " of a nested archive"));
    }
    return phrases;
  }

  @Override
  public List<String> notes() {
    List<String> sentences = new ArrayList<>(ownNotes);
    opened.images.forEach(image -> sentences.addAll(image.notes()));
    return sentences;
  }

  @Override
  public void close() throws IOException {
    try (file) {
      opened.close();
    }
  }
}
