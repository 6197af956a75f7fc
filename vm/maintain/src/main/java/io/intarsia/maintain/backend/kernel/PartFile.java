package io.intarsia.maintain.backend.kernel;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoFunction;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.host.HostUser;
import io.intarsia.maintain.host.PrivateRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A part of a live disk as a file owned by {@code uid}, to back a loop device. */
record PartFile(Part part, long inode, long uid, IoFunction<Part, ByteSource> opener)
    implements FuseNode {

  /** Exposes parts of a live image as files in a directory. */
  static Mount mount(Path directory, LiveDisk disk) throws IOException {
    return Mount.of(
        directory,
        rootDirectory(disk.parts(), HostUser.id(), disk::open),
        new Mount.Options("live/" + disk.live(), false, false),
        (_, _) -> {},
        disk.images().diskServers());
  }

  private static FuseNode rootDirectory(
      List<Part> parts, long uid, IoFunction<Part, ByteSource> opener) {
    Map<String, FuseNode> files = new LinkedHashMap<>();
    for (Part part : parts) {
      files.put(part.fileName(), new PartFile(part, files.size() + 2L, uid, opener));
    }
    return new PrivateRoot(uid, new FixedDirectory(files));
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public Attributes attributes() {
    return new Attributes(inode, FileType.FILE, 0600, uid, 0, part.length(), 0);
  }

  @Override
  public ByteSource open() throws IOException {
    return opener.apply(part);
  }
}
