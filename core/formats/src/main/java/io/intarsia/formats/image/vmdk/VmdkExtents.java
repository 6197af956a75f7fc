package io.intarsia.formats.image.vmdk;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.mapped.MappedDisk;
import io.intarsia.formats.image.mapped.ZeroDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The opened extents of a disk, in order, with the files that they are in. */
final class VmdkExtents implements AutoCloseable {
  private final String description;
  private final @Nullable ByteSource parent;
  private final List<ByteSource> files = new ArrayList<>();
  private final List<GrainTables> sparse = new ArrayList<>();
  private final List<ByteSource> parts = new ArrayList<>();
  private long size;

  /** The parent backs the whole disk. */
  VmdkExtents(String description, @Nullable ByteSource parent) {
    this.description = description;
    this.parent = parent;
  }

  /** Adds a sparse extent, whose file stays the caller's. */
  void addSparse(ByteSource file, SparseHeader header, long sectors) throws IOException {
    long length = sectors * VmdkLayout.SECTOR;
    ByteSource below = parentAt(size, length);
    GrainTables tables = new GrainTables(file, header);
    sparse.add(tables);
    GrainMap map = new GrainMap(file, header, tables);
    add(new MappedDisk(file.description() + " > disk", length, map, below));
  }

  /** Opens what a descriptor names and adds it. */
  void add(VmdkDescriptor.Extent extent, BackingFiles allowed) throws IOException {
    if (extent.access().equals("NOACCESS")) {
      throw new UnsupportedException(description, "cannot read a VMDK extent marked NOACCESS");
    }
    switch (extent.type()) {
      case "ZERO" -> add(new ZeroDisk(description, extent.sectors() * VmdkLayout.SECTOR));
      case "FLAT", "VMFS" -> addFlat(extent, open(extent, allowed));
      case "SPARSE", "VMFSSPARSE" -> addSparse(extent, open(extent, allowed));
      default ->
          throw new UnsupportedException(
              description,
              "VMDK extents of type "
                  + extent.type()
                  + " are not supported; consolidate the snapshots or export the VM first");
    }
  }

  private ByteSource open(VmdkDescriptor.Extent extent, BackingFiles allowed) throws IOException {
    ByteSource file = allowed.open(VmdkDescriptor.fileName(description, extent.name())).source();
    files.add(file);
    return file;
  }

  private void addFlat(VmdkDescriptor.Extent extent, ByteSource file) throws IOException {
    long fileOffset = extent.startSector() * VmdkLayout.SECTOR;
    long length = extent.sectors() * VmdkLayout.SECTOR;
    if (!Ranges.fits(fileOffset, length, file.size())) {
      throw new MalformedException(
          file.description(), "the extent is smaller than the size in the VMDK descriptor");
    }
    add(file.slice("extent", fileOffset, length));
  }

  private void addSparse(VmdkDescriptor.Extent extent, ByteSource file) throws IOException {
    SparseHeader header = SparseHeader.read(file);
    if (!header.holds(extent.sectors())) {
      throw new MalformedException(
          file.description(), "the extent size does not match the VMDK descriptor");
    }
    addSparse(file, header, extent.sectors());
  }

  private void add(ByteSource part) throws IOException {
    parts.add(part);
    size += part.size();
    if (size > VmdkLayout.MAX_SECTORS * VmdkLayout.SECTOR) {
      throw new MalformedException(description, "invalid VMDK capacity: " + size);
    }
  }

  private @Nullable ByteSource parentAt(long offset, long length) throws IOException {
    if (parent == null || offset >= parent.size()) {
      return null;
    }
    return offset == 0
        ? parent
        : parent.slice("extent", offset, Math.min(length, parent.size() - offset));
  }

  ByteSource disk() throws MalformedException {
    if (parts.isEmpty()) {
      throw new MalformedException(description, "the VMDK descriptor lists no extents");
    }
    return parts.size() == 1 ? parts.getFirst() : new JoinedDisks(description + " > disk", parts);
  }

  /** Whether a part of the map was read from its redundant copy so far. */
  boolean redundantUsed() {
    return sparse.stream().anyMatch(GrainTables::redundantUsed);
  }

  @Override
  public void close() throws IOException {
    IOException failure = null;
    for (ByteSource file : files) {
      try {
        file.close();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
