package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A QEMU process. If its node dies, it reconnects at a disk's next request, and repeats that. Other
 * threads may only kill it.
 */
final class SimulatedVm implements AutoCloseable {
  static final int BLOCK_BYTES = 4096;

  private static final int SECTOR_BYTES = 512;
  private static final byte[] NO_DATA = new byte[0];

  final SimulatedNode host;
  private final List<String> names;
  private final Path socket;
  private final Map<String, NbdConnection> disks = new ConcurrentHashMap<>();
  private SimulatedNode.Running node;
  private volatile boolean hasEnded;

  SimulatedVm(SimulatedNode host, List<String> names) throws IOException {
    this.host = host;
    this.names = names;
    this.socket = host.newSocket();
    this.node = host.running();
    try {
      for (String name : names) {
        connection(name);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  static byte[] block(int value) {
    byte[] bytes = new byte[BLOCK_BYTES];
    if (value != 0) {
      new Random(value).nextBytes(bytes);
    }
    return bytes;
  }

  long size(String name) throws IOException {
    return request(name, NbdConnection::size);
  }

  byte[] read(String name, long offset, int length) throws IOException {
    return request(name, disk -> disk.call(NbdConnection.READ, offset, length, NO_DATA));
  }

  /** Writes and flushes a block, and notes that in a copy of the disk. */
  void write(String name, int block, int value, byte[] copy) throws IOException {
    byte[] bytes = block(value);
    put(name, block * BLOCK_BYTES, bytes, false);
    flush(name);
    System.arraycopy(bytes, 0, copy, block * BLOCK_BYTES, BLOCK_BYTES);
  }

  /** Writes or zeroes a range. A forced request needs no flush. */
  void put(String name, int offset, byte[] bytes, boolean isForced) throws IOException {
    boolean isZero = Arrays.equals(bytes, new byte[bytes.length]);
    int command =
        (isZero ? NbdConnection.ZERO : NbdConnection.WRITE) | (isForced ? NbdConnection.FUA : 0);
    request(name, disk -> disk.call(command, offset, bytes.length, isZero ? NO_DATA : bytes));
  }

  void flush(String name) throws IOException {
    request(name, disk -> disk.call(NbdConnection.FLUSH, 0, 0, NO_DATA));
  }

  /** Issues writes to a disk that is in use elsewhere, and returns once the first is waiting. */
  void issueWrites(String name, int block, int count) throws IOException {
    NbdConnection disk = connection(name);
    for (int i = 0; i < count; i++) {
      disk.send(NbdConnection.WRITE, (long) block * BLOCK_BYTES, BLOCK_BYTES, block(-1));
      if (i == 0) {
        disk.call(NbdConnection.READ, 0, SECTOR_BYTES, NO_DATA);
      }
    }
  }

  /** Waits for the reply to one of the {@linkplain #issueWrites issued writes}. */
  void awaitWrite(String name) throws IOException {
    connection(name).receive(0);
  }

  void assertHas(Map<String, byte[]> copies) throws IOException {
    for (String name : names) {
      byte[] copy = Objects.requireNonNull(copies.get(name));
      assertThat(Arrays.mismatch(read(name, 0, copy.length), copy))
          .as("the first wrong byte of %s", name)
          .isEqualTo(-1);
    }
  }

  private NbdConnection connection(String name) throws IOException {
    if (!node.equals(host.running())) {
      node = host.running();
      closeSockets();
    }
    NbdConnection disk = disks.get(name);
    if (disk == null) {
      node.listen(socket);
      disk = new NbdConnection(socket, "live/" + name);
      disks.put(name, disk);
    }
    return disk;
  }

  private <T> T request(String name, IoFunction<NbdConnection, T> request) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
    while (!hasEnded && System.nanoTime() - deadline < 0) {
      try {
        T result = request.apply(connection(name));
        if (!node.isDead) {
          return result;
        }
      } catch (LibraryException | AccessDeniedException e) {
        if (!node.isDead
            && (disks.containsKey(name)
                || String.valueOf(e.getMessage()).contains("lost its claim"))) {
          throw e;
        }
      } catch (IOException e) {
        closeSocket(name);
      }
      Waits.await("the node", () -> Thread.sleep(20));
    }
    closeSockets();
    throw new IOException(hasEnded ? "the VM has ended" : "the VM cannot reconnect to " + name);
  }

  private void closeSocket(String name) throws IOException {
    NbdConnection disk = disks.remove(name);
    if (disk != null) {
      disk.close();
    }
  }

  private void closeSockets() throws IOException {
    for (String name : names) {
      closeSocket(name);
    }
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** Ends the process without a word to its node. */
  void kill() throws IOException {
    hasEnded = true;
    closeSockets();
    host.forgetClient(socket, names);
  }

  @Override
  public void close() throws IOException {
    host.forgetClient(socket, names); // the record of a process stops counting when that ends
    if (!node.isDead) {
      for (NbdConnection disk : disks.values()) {
        try {
          disk.disconnect();
        } catch (IOException e) {
          System.out.println("a VM has ended together with its node: " + e);
        }
      }
    }
    kill();
    node.stopListening(socket);
  }
}
