package io.intarsia.backup;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.VersionDetails;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * What a backup has beside its disks, as attachments of its version
 * (docs/internals/formats/backup.md).
 *
 * @param definition libvirt's document of the VM
 * @param checkpoint its bitmaps record what was written after this backup; empty for none
 * @param disks those that were stored, in the order of the version's disks
 * @param variables the variables of the UEFI firmware, compressed with gzip; null for none
 */
public record StoredMachine(
    String definition, String checkpoint, List<Disk> disks, byte @Nullable [] variables) {
  private static final String DEFINITION = "domain.xml";
  private static final String NOTE = "backup.xml";
  private static final String VARIABLES = "nvram.gz";

  /**
   * A stored disk.
   *
   * @param target its name in the definition: {@code vda}
   * @param source tells where it lay; another source is another disk
   * @param hasBitmap whether the checkpoint covers it
   */
  public record Disk(String target, String source, boolean hasBitmap) {}

  /** The machine of a version; null where the version is no backup of a VM. */
  public static @Nullable StoredMachine of(Library library, VersionDetails version)
      throws IOException {
    byte[] definition = attachment(library, version, DEFINITION);
    byte[] note = attachment(library, version, NOTE);
    if (definition == null || note == null) {
      return null;
    }
    Xml root = Xml.parse(new String(note, StandardCharsets.UTF_8));
    List<Disk> disks =
        root.all("disk").stream()
            .map(d -> new Disk(d.get("target"), d.get("source"), d.get("bitmap").equals("yes")))
            .toList();
    return disks.size() != version.disks().size()
        ? null
        : new StoredMachine(
            new String(definition, StandardCharsets.UTF_8),
            root.get("checkpoint"),
            disks,
            attachment(library, version, VARIABLES));
  }

  private static byte @Nullable [] attachment(Library library, VersionDetails version, String name)
      throws IOException {
    byte[] path = ("/" + name).getBytes(StandardCharsets.UTF_8);
    if (version.attachments().stream().noneMatch(file -> isSmallFile(file, path))) {
      return null;
    }
    ImageReference exact =
        new ImageReference(version.summary().image(), version.summary().version());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    library.cat(new PathReference(exact, StoredFileSystems.ATTACHMENTS, path), bytes);
    return bytes.toByteArray();
  }

  private static boolean isSmallFile(ListedFile file, byte[] path) {
    return Arrays.equals(file.path(), path) && file.size() <= Attachment.MAX_BYTES;
  }

  /** The files that a version keeps. */
  public List<Attachment> files() {
    Xml note = Xml.create("backup").set("checkpoint", checkpoint);
    for (Disk disk : disks) {
      note.add("disk")
          .set("target", disk.target)
          .set("source", disk.source)
          .set("bitmap", disk.hasBitmap ? "yes" : "no");
    }
    List<Attachment> files = new ArrayList<>();
    files.add(new Attachment(DEFINITION, (definition + "\n").getBytes(StandardCharsets.UTF_8)));
    files.add(new Attachment(NOTE, (note + "\n").getBytes(StandardCharsets.UTF_8)));
    if (variables != null) {
      files.add(new Attachment(VARIABLES, variables));
    }
    return files;
  }

  /** The variables of the firmware as their file had them; null for none. */
  public @Nullable InputStream openVariables() throws IOException {
    return variables == null ? null : new GZIPInputStream(new ByteArrayInputStream(variables));
  }
}
