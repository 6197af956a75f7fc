package io.intarsia.library.view;

import io.intarsia.formats.image.Attachment;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/**
 * The libvirt target names ({@code vda}) of the disks in a VM backup. They come from the version's
 * attachments, which are untrusted: an invalid attachment names no disks.
 */
public final class DiskNames {
  static final String DEFINITION = "/domain.xml";
  static final String METADATA = "/backup.xml";

  private static final Pattern NUMBER = Pattern.compile("[d+]?\\d{1,9}");
  private static final Pattern TARGET = Pattern.compile("(?:[fhsv]d|xvd|ubd|nvme)\\w{1,30}");

  private DiskNames() {}

  /** Whether a disk could have that name or number. */
  public static boolean isValid(String name) {
    return number(name) != null || TARGET.matcher(name).matches();
  }

  /** The disk that {@code 1} or {@code d1} refers to; null for any other name. */
  public static @Nullable Integer number(String name) {
    return NUMBER.matcher(name).matches() ? Integer.valueOf(name.replace("d", "")) : null;
  }

  /** Translates {@code vdb/p1} to the name in {@code show}, given the targets in disk order. */
  public static String partition(List<String> targets, String name) {
    int slash = name.indexOf('/');
    String disk = name.substring(0, Math.max(0, slash));
    int number = disk.equals("d0") ? 0 : targets.indexOf(disk);
    return number < 0 ? name : (number == 0 ? "" : "d" + number + "/") + name.substring(slash + 1);
  }

  /** The targets of the stored disks, in their order; empty if the version is not a VM backup. */
  public static List<String> stored(ChunkReader reader, StoredImage image) throws IOException {
    List<String> targets = parse(read(reader, image.attachments(), METADATA));
    boolean isValid =
        targets.size() == image.disks().size() && Set.copyOf(targets).size() == targets.size();
    return isValid ? targets : List.of();
  }

  /** All disks of the VM, including those that were excluded from the backup. */
  public static List<DefinedDisk> defined(ChunkReader reader, StoredImage image)
      throws IOException {
    return disks(read(reader, image.attachments(), DEFINITION));
  }

  /** The target of the disk that was read from a live image, given {@code backup.xml}; or null. */
  public static @Nullable String ofLiveImage(String metadata, String live) {
    return disks(metadata).stream()
        .filter(disk -> ("nbd live/" + live).equals(disk.settings().get("disk.source")))
        .map(DefinedDisk::target)
        .findFirst()
        .orElse(null);
  }

  /** The text of an attachment; empty if it is missing or damaged. */
  static String read(
      ChunkReader reader, @Nullable FileSystemManifest attachments, String attachment)
      throws IOException {
    if (attachments == null) {
      return "";
    }
    try {
      byte[] path = attachment.getBytes(StandardCharsets.UTF_8);
      TreePath file = PathWalk.findIn(reader::readObject, attachments, path, false);
      return file == null ? "" : ContentBytes.text(reader, file.entry(), Attachment.MAX_BYTES);
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return "";
    }
  }

  static List<String> parse(String document) {
    return disks(document).stream().map(DefinedDisk::target).toList();
  }

  private static List<DefinedDisk> disks(String document) {
    if (document.isEmpty()) {
      return List.of(); // without loading the XML parser
    }
    try {
      List<DefinedDisk> disks = DefinedDisk.parse(document);
      return disks.stream().allMatch(each -> TARGET.matcher(each.target()).matches())
          ? disks
          : List.of();
    } catch (XMLStreamException e) {
      return List.of();
    }
  }
}
