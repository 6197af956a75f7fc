package io.intarsia.formats.image.vmdk;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingOpener;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.mapped.ContainerImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An opened VMDK image with the extents and the parent that it names. */
public final class VmdkImage extends ContainerImage {
  public static final String FORMAT = "vmdk";

  private final @Nullable VmdkDescriptor descriptor;
  private final VmdkExtents extents;

  private VmdkImage(
      ByteSource file,
      @Nullable VmdkDescriptor descriptor,
      @Nullable DiskImage parent,
      VmdkExtents extents)
      throws IOException {
    super(FORMAT, file, extents.disk(), parent);
    this.descriptor = descriptor;
    this.extents = extents;
  }

  /** Opens an image, its extents and its parents. Takes ownership of the file on success. */
  public static VmdkImage open(ByteSource file, BackingFiles files, BackingOpener opener)
      throws IOException {
    SparseHeader header = isSparse(file) ? SparseHeader.read(file) : null;
    if (header != null && SparseHeader.isEsx(file)) {
      throw new UnsupportedException(
          file.description(),
          "the file holds only the changes of an ESXi snapshot; specify its small .vmdk descriptor"
              + " file and add --allow-backing DIR, where DIR contains the VM's disks");
    }
    VmdkDescriptor descriptor = descriptor(file, header);
    DiskImage parent = openParent(file, descriptor, files, opener);
    VmdkExtents extents =
        new VmdkExtents(file.description(), parent == null ? null : parent.disk());
    try {
      if (header != null && header.capacity() > 0) {
        List<VmdkDescriptor.Extent> own = descriptor == null ? List.of() : descriptor.extents();
        boolean isRounded = own.size() == 1 && header.holds(own.getFirst().sectors());
        extents.addSparse(file, header, isRounded ? own.getFirst().sectors() : header.capacity());
      } else if (descriptor != null) {
        files.expect(descriptor.fileNames());
        for (VmdkDescriptor.Extent extent : descriptor.extents()) {
          extents.add(extent, files);
        }
      }
      return new VmdkImage(file, descriptor, parent, extents);
    } catch (IOException | RuntimeException e) {
      try (parent;
          extents) {
        throw e;
      }
    }
  }

  /** Rejects a lone extent file, with advice in an {@link UnsupportedException}. */
  public static void requireWhole(ByteSource file) throws IOException {
    SparseHeader header = isSparse(file) ? SparseHeader.read(file) : null;
    VmdkDescriptor descriptor = header == null ? null : descriptor(file, header);
    if (header != null
        && !SparseHeader.isEsx(file)
        && (descriptor == null || descriptor.extents().isEmpty())) {
      throw new UnsupportedException(
          file.description(),
          "the file is one extent of a split VMDK disk. To store the whole disk, specify the small"
              + " .vmdk descriptor file and add --allow-backing DIR, where DIR contains the"
              + " extents. To store only this extent, use --format vmdk");
    }
  }

  /**
   * The extent files and the parent that a file with these first bytes names. None if it is not a
   * VMDK image, or if it is damaged, which {@link #open} reports.
   */
  public static List<String> references(byte[] head) throws IOException {
    ByteSource file = new MemorySource("head", head);
    try {
      boolean isText = ContainerSignatures.isVmdkDescriptor(file);
      if (!isText && LittleEndian.i32(file.read(0, VmdkLayout.SECTOR), 0) != VmdkLayout.MAGIC) {
        return List.of();
      }
      long start =
          isText ? 0 : LittleEndian.i64(head, VmdkLayout.DESCRIPTOR_OFFSET) * VmdkLayout.SECTOR;
      long length =
          isText
              ? head.length
              : LittleEndian.i64(head, VmdkLayout.DESCRIPTOR_SIZE_OFFSET) * VmdkLayout.SECTOR;
      byte[] text = file.read(start, (int) Math.min(length, head.length - start));
      VmdkDescriptor descriptor = VmdkDescriptor.parse("head", text);
      List<String> names = new ArrayList<>(isText ? descriptor.fileNames() : List.of());
      if (descriptor.hasParent() && descriptor.parentName() != null) {
        names.add(descriptor.parentName());
      }
      return names;
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      return List.of();
    }
  }

  private static boolean isSparse(ByteSource file) throws IOException {
    if (file.size() < Integer.BYTES) {
      throw new MalformedException(file.description(), "the file is too short to be a VMDK image");
    }
    int magic = LittleEndian.i32(file.read(0, Integer.BYTES), 0);
    return magic == VmdkLayout.MAGIC || magic == VmdkLayout.ESX_MAGIC;
  }

  /** Parses the embedded descriptor, or the whole file if it is one; null if there is none. */
  private static @Nullable VmdkDescriptor descriptor(ByteSource file, @Nullable SparseHeader header)
      throws IOException {
    String where = file.description();
    if (header == null) {
      if (file.size() > VmdkLayout.MAX_DESCRIPTOR_BYTES) {
        throw new MalformedException(where, "not a VMDK extent or descriptor");
      }
      return VmdkDescriptor.parse(where, file.read(0, (int) file.size()));
    }
    if (header.descriptor() == 0) {
      return null;
    }
    int length = (int) header.descriptorSectors() * VmdkLayout.SECTOR;
    return VmdkDescriptor.parse(where, file.read(header.descriptor() * VmdkLayout.SECTOR, length));
  }

  private static @Nullable DiskImage openParent(
      ByteSource file,
      @Nullable VmdkDescriptor descriptor,
      BackingFiles files,
      BackingOpener opener)
      throws IOException {
    if (descriptor == null || !descriptor.hasParent()) {
      return null;
    }
    String name = descriptor.parentName();
    if (name == null && descriptor.parentUuid() != null) {
      throw new UnsupportedException(
          file.description(),
          "the file is a differencing VMDK image whose parent has UUID "
              + descriptor.parentUuid()
              + "; convert it to a full image with 'VBoxManage clonemedium'");
    }
    if (name == null) {
      throw new MalformedException(
          file.description(), "the delta disk does not record its parent's file name");
    }
    BackingFiles.Backing backing = files.open(VmdkDescriptor.fileName(file.description(), name));
    DiskImage parent = opener.openOrClose(backing, null);
    if (parent instanceof VmdkImage vmdk
        && vmdk.descriptor != null
        && descriptor.parentContentId() != VmdkDescriptor.NO_PARENT
        && vmdk.descriptor.contentId() != descriptor.parentContentId()) {
      parent.close();
      throw new MalformedException(
          file.description(),
          "the parent image '" + name + "' has changed since this image was created");
    }
    return parent;
  }

  @Override
  public List<Integer> sectorBytes() {
    return List.of(descriptor == null ? 0 : descriptor.sectorBytes());
  }

  @Override
  public List<String> leftOut() {
    return descriptor != null && descriptor.tracked()
        ? List.of("the change tracking (CTK) file")
        : List.of();
  }

  @Override
  public List<String> notes() {
    List<String> sentences = new ArrayList<>();
    if (extents.redundantUsed()) {
      sentences.add("A grain directory is damaged; its redundant copy was used.");
    }
    sentences.addAll(super.notes());
    return sentences;
  }

  @Override
  public void close() throws IOException {
    try (extents) {
      super.close();
    }
  }
}
