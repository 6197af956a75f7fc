package io.intarsia.backup;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.GivenMachine;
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
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * What a backup stores besides its disks, as attachments of its version
 * (docs/internals/formats/backup.md).
 *
 * @param definition the VM's domain XML
 * @param checkpoint the libvirt checkpoint that records writes after this backup; empty for none
 * @param disks the stored disks, in the order of the version's disks
 * @param variables the UEFI variables, compressed with gzip; null for none
 * @param autostart whether the VM starts with its host
 * @param deviceFiles the state of the TPM, small CD-ROM images and, only in a new backup, the files
 *     of a direct kernel boot
 */
public record StoredMachine(
    String definition,
    String checkpoint,
    List<Disk> disks,
    byte @Nullable [] variables,
    boolean autostart,
    Origin origin,
    List<Attachment> deviceFiles,
    DroppedRanges dropped) {
  public static final String TPM = "tpm";
  public static final String NVRAM = "nvram";

  /** The names that exclude files from a backup, as a target excludes a disk. */
  public static final List<String> EXCLUDABLE_FILES =
      Stream.concat(Stream.of(TPM, NVRAM), GivenMachine.BOOT_FILES.stream()).toList();

  /** The maximum number of device files, apart from boot files. */
  public static final int MAX_DEVICE_FILES = 8;

  /** The attachment that relates the disks to the live images that they were read from. */
  public static final String LIVE_SEGMENTS = "live-segments";

  private static final String DEVICE_FILE = "/(tpm2?-00\\.permall|cdrom-[a-z0-9]{1,20}\\.iso)";
  private static final String DEFINITION = "domain.xml";
  private static final String METADATA = "backup.xml";
  private static final String VARIABLES = "nvram.gz";

  /**
   * A stored disk.
   *
   * @param target its name in the definition: {@code vda}
   * @param source identifies the file, device or network volume
   * @param inCheckpoint whether the checkpoint covers it
   * @param dirtyBitmap the in-memory bitmap that records later writes; empty for none
   * @param fingerprint of the metadata of a stopped VM's files; empty if that proves nothing
   * @param backing a digest of the metadata of its backing files; empty if unknown
   */
  public record Disk(
      String target,
      String source,
      boolean inCheckpoint,
      String dirtyBitmap,
      String fingerprint,
      String backing) {}

  /**
   * Where and how the backup was taken. Each value is empty if the backup does not record it.
   *
   * @param consistency {@code off}, {@code frozen} or {@code crash}
   * @param freeze {@code none}, {@code held}, {@code lapsed} or {@code failed}
   * @param time the point in time, in RFC 3339; only if the VM has live images
   * @param hostId tells hosts of the same name apart
   * @param process identifies the QEMU process of a running VM
   */
  public record Origin(
      String host, String consistency, String freeze, String time, String hostId, String process) {
    public static final Origin UNKNOWN = new Origin("", "", "", "", "", "");
  }

  /** The machine of a version; null if the version is not a VM backup. */
  public static @Nullable StoredMachine of(Library library, VersionDetails version)
      throws IOException {
    byte[] definition = attachment(library, version, DEFINITION);
    byte[] metadata = attachment(library, version, METADATA);
    if (definition == null || metadata == null) {
      return null;
    }
    Xml root = Xml.parse(new String(metadata, StandardCharsets.UTF_8));
    List<Disk> disks = root.all("disk").stream().map(StoredMachine::disk).toList();
    return disks.size() != version.disks().size()
        ? null
        : new StoredMachine(
            new String(definition, StandardCharsets.UTF_8),
            root.get("checkpoint"),
            disks,
            attachment(library, version, VARIABLES),
            root.get("autostart").equals("yes"),
            new Origin(
                root.get("host"),
                root.get("consistency"),
                root.get("freeze"),
                root.get("time"),
                root.get("host-id"),
                root.get("process")),
            deviceFiles(library, version),
            DroppedRanges.read(root));
  }

  /** The contents of {@link #LIVE_SEGMENTS}; null if the version lacks it. */
  public static byte @Nullable [] liveSegments(Library library, VersionDetails version)
      throws IOException {
    return attachment(library, version, LIVE_SEGMENTS);
  }

  private static List<Attachment> deviceFiles(Library library, VersionDetails version)
      throws IOException {
    List<Attachment> files = new ArrayList<>();
    for (ListedFile file : version.attachments()) {
      String path = new String(file.path(), StandardCharsets.UTF_8);
      if (path.matches(DEVICE_FILE) && files.size() < MAX_DEVICE_FILES) {
        byte[] bytes = attachment(library, version, path.substring(1));
        if (bytes != null) {
          files.add(new Attachment(path.substring(1), bytes));
        }
      }
    }
    return files;
  }

  /** The name of the device file with the image in a CD-ROM drive. */
  public static String cdrom(String target) {
    return "cdrom-" + target + ".iso";
  }

  /** The contents of a device file; null if the backup lacks it. */
  public byte @Nullable [] deviceFile(String name) {
    return deviceFiles.stream()
        .filter(file -> file.name().equals(name))
        .map(Attachment::bytes)
        .findFirst()
        .orElse(null);
  }

  public StoredMachine withDropped(DroppedRanges ranges) {
    return new StoredMachine(
        definition, checkpoint, disks, variables, autostart, origin, deviceFiles, ranges);
  }

  private static Disk disk(Xml disk) {
    Xml tracking = Objects.requireNonNullElse(disk.first("tracking"), disk);
    return new Disk(
        disk.get("target"),
        disk.get("source"),
        tracking.get("bitmap").equals("yes"),
        tracking.get("dirty-bitmap"),
        tracking.get("fingerprint"),
        tracking.get("backing"));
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

  /** The attachments of the version. */
  public List<Attachment> files() {
    Xml metadata =
        Xml.create("backup")
            .set("checkpoint", checkpoint)
            .set("autostart", autostart ? "yes" : "no")
            .set("host", origin.host)
            .set("consistency", origin.consistency)
            .set("freeze", origin.freeze);
    if (!origin.time.isEmpty()) {
      metadata.set("time", origin.time);
    }
    if (!origin.hostId.isEmpty()) {
      metadata.set("host-id", origin.hostId);
    }
    if (!origin.process.isEmpty()) {
      metadata.set("process", origin.process);
    }
    for (int i = 0; i < disks.size(); i++) {
      Disk disk = disks.get(i);
      Xml element = metadata.add("disk").set("target", disk.target).set("source", disk.source);
      // A release that knows no dropped ranges must find no bitmap, and read the disk in full.
      Xml tracking = dropped.onDisk(i).count() == 0 ? element : element.add("tracking");
      tracking
          .set("bitmap", disk.inCheckpoint ? "yes" : "no")
          .set("dirty-bitmap", disk.dirtyBitmap)
          .set("fingerprint", disk.fingerprint)
          .set("backing", disk.backing);
    }
    dropped.write(metadata);
    List<Attachment> files = new ArrayList<>(deviceFiles);
    files.add(new Attachment(DEFINITION, (definition + "\n").getBytes(StandardCharsets.UTF_8)));
    files.add(new Attachment(METADATA, (metadata + "\n").getBytes(StandardCharsets.UTF_8)));
    if (variables != null) {
      files.add(new Attachment(VARIABLES, variables));
    }
    return files;
  }

  /** The contents of the UEFI variable store; null for none. */
  public @Nullable InputStream openVariables() throws IOException {
    return variables == null ? null : new GZIPInputStream(new ByteArrayInputStream(variables));
  }
}
