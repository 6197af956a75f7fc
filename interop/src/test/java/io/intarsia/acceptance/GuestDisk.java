package io.intarsia.acceptance;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A live image as a guest uses it. A write that returns has been acknowledged. */
interface GuestDisk extends Closeable {
  byte[] read(int offset, int length) throws IOException;

  void write(int offset, byte[] bytes) throws IOException;

  /** A file in a mount. Each write is synced, since the kernel may otherwise keep it. */
  record Mounted(RandomAccessFile file) implements GuestDisk {
    static Mounted open(Path file) throws IOException {
      return new Mounted(new RandomAccessFile(file.toFile(), "rwd"));
    }

    @Override
    public byte[] read(int offset, int length) throws IOException {
      byte[] bytes = new byte[length];
      file.seek(offset);
      file.readFully(bytes);
      return bytes;
    }

    @Override
    public void write(int offset, byte[] bytes) throws IOException {
      file.seek(offset);
      file.write(bytes);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /** An NBD export, which is never flushed. */
  record Nbd(SocketChannel socket) implements GuestDisk {
    private static final int FIXED_NEWSTYLE_NO_ZEROES = 3;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final int OPT_EXPORT_NAME = 1;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int CMD_READ = 0;
    private static final int CMD_WRITE = 1;

    static Nbd open(Path socket, String export) throws IOException {
      Nbd disk = new Nbd(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
      byte[] name = export.getBytes(StandardCharsets.UTF_8);
      disk.receive(18);
      ByteBuffer option = ByteBuffer.allocate(20 + name.length).putInt(FIXED_NEWSTYLE_NO_ZEROES);
      option.putLong(OPTION_MAGIC).putInt(OPT_EXPORT_NAME).putInt(name.length).put(name);
      disk.socket.write(option.flip());
      disk.receive(10);
      return disk;
    }

    @Override
    public byte[] read(int offset, int length) throws IOException {
      request(CMD_READ, offset, length, new byte[0]);
      return receive(length).array();
    }

    @Override
    public void write(int offset, byte[] bytes) throws IOException {
      request(CMD_WRITE, offset, bytes.length, bytes);
    }

    private void request(int type, int offset, int length, byte[] data) throws IOException {
      ByteBuffer request = ByteBuffer.allocate(28 + data.length).putInt(REQUEST_MAGIC).putInt(type);
      socket.write(request.putLong(0).putLong(offset).putInt(length).put(data).flip());
      int error = receive(16).getInt(4);
      if (error != 0) {
        throw new IOException("NBD error " + error);
      }
    }

    private ByteBuffer receive(int length) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      while (bytes.hasRemaining()) {
        if (socket.read(bytes) < 0) {
          throw new EOFException("the server has disconnected");
        }
      }
      return bytes;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
