package io.intarsia.cli.command.vmbackup;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.store.crypt.KeySource;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Another process, which keeps live images open from their first write until it is closed. */
final class LiveImageServer implements AutoCloseable {
  private final Process process;
  private final DataOutputStream requests;

  LiveImageServer(Path store) throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LiveImageServer.class.getName(),
                store.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    requests = new DataOutputStream(process.getOutputStream());
  }

  /** Also sets the clock of the process. */
  void write(Instant now, String name, int offset, byte[] bytes) throws IOException {
    requests.writeUTF(name);
    requests.writeUTF(now.toString());
    requests.writeInt(offset);
    requests.writeInt(bytes.length);
    requests.write(bytes);
    requests.flush();
    if (process.getInputStream().read() != 0) {
      throw new IOException("cannot write to the live image " + name);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  public static void main(String[] args) throws IOException {
    UnreliableStores stores = new UnreliableStores();
    DataInputStream in = new DataInputStream(System.in);
    Map<String, WritableDisk> disks = new HashMap<>();
    try (Library library =
            Libraries.open(stores.apply(Path.of(args[0])), KeySource.NONE, Principal.ofProcess());
        LiveImages images = new LiveImages(library)) {
      while (true) {
        String name = in.readUTF();
        stores.start(Instant.parse(in.readUTF()), Long.MAX_VALUE);
        WritableDisk disk = disks.get(name);
        if (disk == null) {
          disk = images.open(name);
          disks.put(name, disk);
        }
        int offset = in.readInt();
        byte[] bytes = in.readNBytes(in.readInt());
        disk.write(offset, bytes, 0, bytes.length);
        disk.flush();
        System.out.write(0);
        System.out.flush();
      }
    }
  }
}
