package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A disk named as in the image ({@code d0}), not by host path. Problems are stored in the manifest,
 * so a host path in them would make identical images differ.
 */
record NamedDisk(String description, ByteSource disk) implements ByteSource {
  static List<ByteSource> all(List<ByteSource> disks) {
    List<ByteSource> named = new ArrayList<>();
    for (ByteSource disk : disks) {
      named.add(new NamedDisk("d" + named.size(), disk));
    }
    return List.copyOf(named);
  }

  @Override
  public long size() {
    return disk.size();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    disk.read(offset, target, targetOffset, length);
  }

  @Override
  public long nextData(long offset) throws IOException {
    return disk.nextData(offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return disk.nextHole(offset);
  }

  @Override
  public void close() {}
}
