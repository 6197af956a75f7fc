package io.intarsia.remote.download;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.signature.Signatures;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.ImageOptions;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.library.checkin.Spool;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Examines a download before it is stored. Any file is a valid raw disk, and servers send error
 * messages and half-uploaded files with status 200, so a check-in alone proves nothing.
 *
 * @param scratch a directory for unpacked copies, which is created and deleted here
 * @param format the format that the user named, or null
 */
public record DownloadedImage(Path file, Path scratch, @Nullable String format, Progress progress) {
  private static final int MAX_TEXT_BYTES = 4 << 20;
  private static final int SECTOR_BYTES = 512;
  private static final int GPT_BACKUP_FIELD = 32;

  /**
   * Says why the file is implausible, as a predicate such as "is truncated".
   *
   * @param previous the version that it would succeed, or null
   * @return null if nothing speaks against the file
   */
  public @Nullable String objection(@Nullable VersionDetails previous) throws IOException {
    if (Files.size(file) == 0) {
      return "is empty";
    } else if (previous == null && (format != null || Files.size(file) > MAX_TEXT_BYTES)) {
      return null;
    }
    try (FileSource source = FileSource.open(file);
        DiskImage image =
            DiskImages.open(
                source,
                format,
                BackingFiles.none("a downloaded image"),
                new ImageOptions(this::unpack, false))) {
      if (format == null && isText(image.disk())) {
        return "is text, not a disk image";
      }
      return previous == null ? null : objection(image.disks(), previous.disks());
    } finally {
      FileTrees.delete(scratch);
    }
  }

  private ByteSource unpack(InputStream in, String description) throws IOException {
    Path copy = Files.createDirectories(scratch).resolve(UUID.randomUUID().toString());
    progress.begin("checking " + file.getFileName(), -1);
    try {
      Spool.write(in, copy, progress);
    } finally {
      progress.end();
    }
    return FileSource.open(copy, description);
  }

  private static boolean isText(ByteSource disk) throws IOException {
    if (disk.size() > MAX_TEXT_BYTES || disk.size() % SECTOR_BYTES == 0) {
      return false;
    }
    for (byte each : disk.read(0, (int) disk.size())) {
      if (each >= 0 && each < ' ' && !Character.isWhitespace(each)) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable String objection(List<ByteSource> disks, List<DiskDetails> previous)
      throws IOException {
    if (disks.size() < previous.size()) {
      return "has only " + disks.size() + " of " + previous.size() + " disks";
    }
    for (int i = 0; i < previous.size(); i++) {
      String objection = objection(disks.get(i), previous.get(i));
      if (objection != null) {
        return disks.size() == 1 ? objection : objection + " (disk d" + i + ")";
      }
    }
    return null;
  }

  private static @Nullable String objection(ByteSource disk, DiskDetails previous)
      throws IOException {
    PartitionTable table = PartitionTables.read(disk);
    boolean hasTable = !table.scheme().equals("none");
    boolean hasShrunk = disk.size() < previous.virtualBytes();
    // Some images are always published with a flawed partition table.
    if (hasShrunk || table.problems().size() > previous.problems().size()) {
      if (table.neededBytes() > disk.size()) {
        return "is truncated: it has %s, but its partitions need %s"
            .formatted(SizeText.of(disk.size()), SizeText.of(table.neededBytes()));
      } else if (previous.problems().isEmpty() && lacksBackupGpt(disk, table)) {
        return "is incomplete: the backup GPT at its end is missing";
      }
    }
    boolean hadFileSystem =
        previous.partitions().stream().anyMatch(each -> each.filesystem() != null);
    if (!hasFileSystem(disk, table)) {
      if (hadFileSystem) {
        return "has no file system";
      } else if (!hasTable && !previous.scheme().equals("none")) {
        return "has no partition table";
      }
    }
    for (Partition each : table.partitions()) {
      if (wasSound(previous, each.name())
          && isDamaged(disk.slice(each.name(), each.offset(), each.length()))) {
        return "has a damaged file system" + (hasTable ? " in partition " + each.name() : "");
      }
    }
    if (hasTable) {
      return null;
    }
    FileSystemReader reader = FileSystems.recognise(disk).orElse(null);
    try {
      if (reader != null) {
        return reader.open(disk).isTruncated() ? "is smaller than the file system on it" : null;
      }
    } catch (MalformedException e) {
      return hasShrunk || isUnderstood(previous) ? "has a damaged file system" : null;
    } catch (UnsupportedException e) {
      // only its size is left to judge by
    }
    return hasShrunk
        ? "may be truncated: it has %s instead of %s"
            .formatted(SizeText.of(disk.size()), SizeText.of(previous.virtualBytes()))
        : null;
  }

  private static boolean wasSound(DiskDetails disk, String partition) {
    return disk.partitions().stream()
        .filter(each -> each.name().equals(partition) || each.name().endsWith("/" + partition))
        .anyMatch(each ->
            each.problem() == null && each.filesystem() != null && each.filesystem().understood());
  }

  /** Reads all directories and inodes, but no file data. */
  private static boolean isDamaged(ByteSource partition) throws IOException {
    FileSystemReader reader = FileSystems.recognise(partition).orElse(null);
    if (reader == null) {
      return false;
    }
    try {
      FileSystem files = reader.open(partition);
      Deque<Inode> pending = new ArrayDeque<>(List.of(files.root()));
      Set<Long> seen = new HashSet<>(Set.of(pending.element().number()));
      while (!pending.isEmpty()) {
        files.list(
            pending.pop(),
            (_, number) -> {
              Inode entry = files.inode(number);
              if (entry.type() == FileType.DIRECTORY && seen.add(number)) {
                pending.push(entry);
              }
            });
      }
      return false;
    } catch (MalformedException e) {
      return true;
    } catch (UnsupportedException e) {
      return false;
    }
  }

  private static boolean isUnderstood(DiskDetails disk) {
    return disk.partitions().stream()
        .anyMatch(each -> each.filesystem() != null && each.filesystem().understood());
  }

  /** Counts anything with a signature, such as LVM and LUKS. */
  private static boolean hasFileSystem(ByteSource disk, PartitionTable table) throws IOException {
    for (Partition each : table.partitions()) {
      if (Signatures.name(disk.slice(each.name(), each.offset(), each.length())) != null) {
        return true;
      }
    }
    return false;
  }

  /** A file that was allocated at its full size and then only partly written ends in zeros. */
  private static boolean lacksBackupGpt(ByteSource disk, PartitionTable table) throws IOException {
    int sector = table.sectorBytes();
    if (!table.scheme().equals("gpt")) {
      return false;
    } else if (sector == 0) {
      return true; // neither copy is readable
    }
    byte[] field = disk.read((long) sector + GPT_BACKUP_FIELD, Long.BYTES);
    long block = ByteBuffer.wrap(field).order(ByteOrder.LITTLE_ENDIAN).getLong();
    return block < 0
        || block >= disk.size() / sector
        || !new String(disk.read(block * sector, 8), StandardCharsets.ISO_8859_1)
            .equals("EFI PART");
  }
}
