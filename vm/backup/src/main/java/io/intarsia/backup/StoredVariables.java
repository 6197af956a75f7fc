package io.intarsia.backup;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The UEFI variables in a backup. A qcow2 file is untrusted, so it may not refer to other files.
 *
 * @param format of the stored file, as in {@link FlashImage}
 * @param size in bytes, as the guest sees them; 0 if there are none, or they are unusable
 */
public record StoredVariables(StoredMachine machine, String format, long size) {
  /** Twice the flash memory of QEMU's ARM machines, which have the largest. */
  private static final int MAX_BYTES = 128 << 20;

  private static final int BLOCK_BYTES = 1 << 20;
  private static final String NAME = "the stored UEFI variables";

  public static StoredVariables of(StoredMachine machine) throws IOException {
    String format = FlashImage.variablesFormat(Xml.parse(machine.definition()));
    long size;
    try (InputStream in = machine.openVariables()) {
      size = in == null ? 0 : in.skip(MAX_BYTES + 1L);
    }
    if (format.equals(FlashImage.QCOW2) && size > 0 && size <= MAX_BYTES) {
      try {
        size = new StoredVariables(machine, format, size).decode(OutputStream.nullOutputStream());
      } catch (MalformedException | UnsupportedException | BackingNotAllowedException e) {
        size = 0; // the disks are still worth restoring
      }
    }
    if (size > MAX_BYTES) {
      throw new LibraryException(NAME + " exceed 128 MiB");
    }
    return new StoredVariables(machine, format, size);
  }

  /** Whether they exist, and can be written in a format. */
  public boolean canConvertTo(String other) {
    return size > 0 && format.equals(FlashImage.JSON) == other.equals(FlashImage.JSON);
  }

  /** Overwrites an existing file, in a format that they {@link #canConvertTo}. */
  public void write(Path file, String as) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      OutputStream out = Channels.newOutputStream(channel);
      if (as.equals(format)) {
        copy(out);
      } else if (as.equals(FlashImage.RAW)) {
        decode(out);
      } else {
        encode(out);
      }
      // Truncating first would change the size if interrupted.
      channel.truncate(channel.position()).force(true);
    }
  }

  private void copy(OutputStream out) throws IOException {
    try (InputStream in = machine.openVariables()) {
      if (in != null) {
        in.transferTo(out);
      }
    }
  }

  /** Converts qcow2 to raw, unless it is too large. Returns the size. */
  private long decode(OutputStream out) throws IOException {
    try (TemporaryFile qcow2 = unpack();
        FileSource file = FileSource.open(qcow2.path, NAME);
        DiskImage image = DiskImages.open(file, FlashImage.QCOW2, BackingFiles.none(NAME))) {
      ByteSource flash = image.disk();
      for (long at = 0; at < flash.size() && flash.size() <= MAX_BYTES; at += BLOCK_BYTES) {
        out.write(flash.read(at, (int) Math.min(BLOCK_BYTES, flash.size() - at)));
      }
      return flash.size();
    }
  }

  /** Converts raw to qcow2. */
  private void encode(OutputStream out) throws IOException {
    try (TemporaryFile raw = unpack();
        TemporaryFile qcow2 = TemporaryFile.create()) {
      Virsh.qemuImg(
          "convert", "-f", "raw", "-O", "qcow2", raw.path.toString(), qcow2.path.toString());
      Files.copy(qcow2.path, out);
    }
  }

  private TemporaryFile unpack() throws IOException {
    TemporaryFile file = TemporaryFile.create();
    try (OutputStream out = Files.newOutputStream(file.path)) {
      copy(out);
      return file;
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private record TemporaryFile(Path path) implements AutoCloseable {
    static TemporaryFile create() throws IOException {
      return new TemporaryFile(Files.createTempFile("intarsia-nvram", null));
    }

    @Override
    public void close() throws IOException {
      Files.deleteIfExists(path);
    }
  }
}
