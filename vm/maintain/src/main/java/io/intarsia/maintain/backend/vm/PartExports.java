package io.intarsia.maintain.backend.vm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.nbd.Exports;
import java.io.IOException;
import java.util.List;

/** The parts of a live image over NBD, each under its index. */
record PartExports(LiveDisk disk) implements Exports {
  @Override
  public DiskServers diskServers() {
    return disk.images().diskServers();
  }

  @Override
  public List<String> names() {
    return List.of();
  }

  @Override
  public ByteSource open(String index) throws IOException {
    return disk.open(disk.parts().get(Integer.parseInt(index)));
  }
}
