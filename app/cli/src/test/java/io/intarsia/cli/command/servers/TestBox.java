package io.intarsia.cli.command.servers;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.image.archive.TarFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Wraps a disk in a Vagrant box, so that every download route has something to serve. */
public final class TestBox {
  private TestBox() {}

  public static byte[] around(byte[] disk) throws IOException {
    byte[] metadata = "{\"provider\": \"libvirt\"}".getBytes(StandardCharsets.UTF_8);
    TarFile tar = new TarFile();
    tar.add("metadata.json", 0644, 0, new MemorySource("metadata", metadata));
    tar.add("box.img", 0644, 0, new MemorySource("disk", disk));
    ByteSource box = tar.finish();
    return box.read(0, (int) box.size());
  }
}
