package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryWriter;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists the directories of a file system when they are read. Only small files have contents. */
record DeferredTree(DeferredParts parts, FileSystem fs) {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final int MAX_ENTRIES = 100_000;

  /** Null if the root directory is unreadable. */
  @Nullable Fingerprint manifest(String readerVersion) throws IOException {
    try {
      DirectoryEntry root = entry(new byte[0], fs.root());
      return new FileSystemManifest(
              fs.type(),
              fs.uuid(),
              fs.label(),
              fs.blockSize(),
              readerVersion,
              root,
              0,
              0,
              List.of(),
              List.of(),
              fs.defaultRoot(),
              null)
          .put(parts::put);
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      DebugLog.ignored("cannot read a guest's root directory", e);
      return null;
    }
  }

  private Fingerprint list(Inode directory) throws IOException {
    Map<byte[], Long> inodes = new TreeMap<>(Arrays::compareUnsigned);
    fs.list(
        directory,
        (name, number) -> {
          if (inodes.size() == MAX_ENTRIES) {
            throw new LibraryException("a directory has too many files");
          }
          inodes.put(name, number);
        });
    DirectoryWriter writer = new DirectoryWriter(parts::put);
    for (Map.Entry<byte[], Long> each : inodes.entrySet()) {
      try {
        writer.add(entry(each.getKey(), fs.inode(each.getValue())));
      } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
        DebugLog.ignored("cannot read a guest's file", e);
      }
    }
    return writer.finish();
  }

  private DirectoryEntry entry(byte[] name, Inode inode) throws IOException {
    boolean isFile = inode.type() == FileType.FILE;
    return new DirectoryEntry(
        name,
        inode.type(),
        inode.mode(),
        inode.uid(),
        inode.gid(),
        inode.mtimeSeconds(),
        inode.mtimeNanos(),
        List.of(),
        isFile ? inode.size() : 0,
        isFile && inode.size() <= MAX_FILE_BYTES
            ? ContentId.ofChunk(parts.chunk(() -> read(inode)))
            : ContentId.UNKNOWN,
        inode.type() == FileType.DIRECTORY ? parts.object(() -> list(inode)) : null,
        inode.type() == FileType.SYMLINK ? fs.linkTarget(inode) : null,
        inode.deviceMajor(),
        inode.deviceMinor());
  }

  private byte[] read(Inode file) throws IOException {
    try (ByteSource bytes = fs.open(file)) {
      return bytes.read(0, (int) file.size());
    }
  }
}
