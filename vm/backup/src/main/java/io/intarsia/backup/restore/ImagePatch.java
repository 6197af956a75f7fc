package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Json;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.bytes.ByteSource;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Makes an image equal to a stored disk by writing the blocks that differ. {@code qemu-nbd} locks
 * the image, opens its backing files read-only, and records the writes in its persistent bitmaps.
 */
record ImagePatch(HostImage image, long sizeBytes, Progress progress) {
  private static final int BLOCK = 4096;
  private static final int WINDOW = 1 << 20;

  /** Keeps each flush well below the NBD client's timeout. */
  private static final int FLUSH_BYTES = 256 << 20;

  /** Whether the image must be resized. Fails if it cannot take the disk. */
  boolean needsResize() throws IOException {
    long size = Long.parseLong(image.info().text("virtual-size"));
    boolean isFixed = !Files.isRegularFile(image.path()) && image.format().equals("raw");
    if (isFixed && size < sizeBytes) {
      throw new LibraryException(
          image.path() + " is too small for the backup; extend it to " + sizeBytes + " bytes");
    }
    return !isFixed && size != sizeBytes;
  }

  /** Returns the number of bytes written, once they are durable. */
  long write(ByteSource stored, Path socket) throws IOException {
    String path = image.path().toString();
    if (needsResize()) {
      // Bitmaps do not record a truncation. Without them, the next backup reads the whole disk.
      for (Json bitmap : image.info().at("format-specific/data/bitmaps").elements()) {
        if (bitmap.text("name").startsWith("intarsia-")) {
          Virsh.qemuImg("bitmap", "--remove", "-f", image.format(), path, bitmap.text("name"));
        }
      }
      Virsh.qemuImg("resize", "--shrink", "-f", image.format(), path, Long.toString(sizeBytes));
    }
    List<String> words = new ArrayList<>(List.of("setpriv", "--pdeathsig", "TERM", "qemu-nbd"));
    // The page cache of a device does not show what other hosts have written.
    words.add(Files.isRegularFile(image.path()) ? "--cache=writeback" : "--cache=none");
    words.addAll(
        List.of("-t", "--detect-zeroes=on", "-k", "" + socket, "-f", image.format(), path));
    Process server = Virsh.start(words);
    long written = -1;
    try {
      if (Greeting.await(socket, server::isAlive)) {
        NbdAddress address = new NbdAddress(null, 0, socket, "", false, null);
        try (RemoteDisk current = RemoteDisk.openSnapshot(address, null)) {
          written = copyDifferences(stored, current);
        }
      }
    } finally {
      server.toHandle().destroy(); // unlike Process.destroy, this leaves the pipes open
      server.onExit().join();
    }
    if (written < 0 || server.exitValue() != 0) {
      throw new LibraryException(
          "cannot write to " + path + ": " + server.errorReader().readAllAsString().strip());
    }
    return written;
  }

  private long copyDifferences(ByteSource stored, RemoteDisk current) throws IOException {
    long written = 0;
    long flushed = 0;
    progress.begin("restoring " + image.path(), comparedBytes(stored, current));
    for (long done = 0, data;
        done < sizeBytes
            && (data = Math.min(stored.nextData(done), current.nextData(done))) < sizeBytes; ) {
      long start = data - data % BLOCK;
      int length = (int) Math.min(WINDOW, sizeBytes - start);
      byte[] wanted = stored.read(start, length);
      byte[] found = current.read(start, length);
      for (int from = 0, to = 0; from < length; from = to += BLOCK) {
        while (to < length && differs(wanted, found, to, Math.min(length, to + BLOCK))) {
          to = Math.min(length, to + BLOCK);
        }
        if (to > from) {
          current.write(start + from, Arrays.copyOfRange(wanted, from, to));
          written += to - from;
        }
      }
      if (written - flushed >= FLUSH_BYTES) {
        current.flush();
        flushed = written;
      }
      progress.advance(length);
      done = start + length;
    }
    current.flush();
    progress.end();
    return written;
  }

  private static boolean differs(byte[] a, byte[] b, int from, int to) {
    return !Arrays.equals(a, from, to, b, from, to);
  }

  /** Holes that both disks have are skipped, and must not count against a bandwidth limit. */
  private long comparedBytes(ByteSource stored, RemoteDisk current) throws IOException {
    long bytes = 0;
    for (long done = 0, data;
        done < sizeBytes
            && (data = Math.min(stored.nextData(done), current.nextData(done))) < sizeBytes; ) {
      long start = data - data % BLOCK;
      done = Math.min(sizeBytes, start + WINDOW);
      bytes += done - start;
    }
    return bytes;
  }
}
