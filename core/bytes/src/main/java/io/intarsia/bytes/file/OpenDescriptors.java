package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the processes that have a file open. Only root sees those of other users. */
final class OpenDescriptors {
  private static final Path PROCESSES = Path.of("/proc");
  private static final Pattern INODE = Pattern.compile("(?m)^ino:\\s+(\\d+)$");
  private static final Pattern WRITABLE = Pattern.compile("(?m)^flags:\\s+[0-7]*[1256]$");

  private OpenDescriptors() {}

  /** One descriptor of a process. */
  record Holder(long pid, String command, boolean writes) {
    boolean isThisProcess() {
      return pid == ProcessHandle.current().pid();
    }
  }

  /** The holders of a regular file or block device, under any of its names. */
  static List<Holder> of(Path path) throws IOException {
    String device = FileState.isBlockDevice(path) ? DeviceNumber.of(path) : null;
    FileState file = FileState.of(path);
    List<Holder> holders = new ArrayList<>();
    for (Path process : list(PROCESSES, "[0-9]*")) {
      for (Path link : list(process.resolve("fd"), "*")) {
        try {
          if (!Files.readSymbolicLink(link).startsWith(device == null ? "/" : "/dev")) {
            continue;
          }
          String info = read(process.resolve("fdinfo").resolve(link.getFileName()));
          if (device == null
              ? mayBe(info, file) && FileState.of(link).sameFile(file)
              : FileState.isBlockDevice(link) && DeviceNumber.of(link).equals(device)) {
            long pid = Long.parseLong(process.getFileName().toString());
            String command = read(process.resolve("comm")).strip();
            holders.add(new Holder(pid, command, WRITABLE.matcher(info).find()));
          }
        } catch (IOException e) {
          // The descriptor was closed in the meantime.
        }
      }
    }
    return holders;
  }

  /** Avoids a stat of unrelated files, which hangs if their NFS server is down. */
  private static boolean mayBe(String info, FileState file) {
    Matcher inode = INODE.matcher(info);
    return !inode.find() || inode.group(1).equals(Long.toUnsignedString(file.inode()));
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** The matching entries of a directory; none if it is gone or not readable. */
  static List<Path> list(Path directory, String glob) {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
      stream.forEach(entries::add);
      return entries;
    } catch (IOException | DirectoryIteratorException e) {
      return entries;
    }
  }
}
