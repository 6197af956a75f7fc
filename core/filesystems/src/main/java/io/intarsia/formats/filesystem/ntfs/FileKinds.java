package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.AbsentDataException;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Determines a file's type and attributes as ntfs-3g shows them. */
record FileKinds(LinkTargets targets) {
  /**
   * A classified file.
   *
   * @param target of a symbolic link, else empty
   * @param flags the DOS attributes
   * @param point the reparse point of a plain file or directory, else null
   */
  record Kind(
      FileRecord record, Inode inode, byte[] target, int flags, @Nullable ReparsePoint point) {
    /** The reparse point of a WOF-compressed file, otherwise null. */
    @Nullable ReparsePoint wof() {
      boolean wof = point != null && point.tag() == TAG_WOF && inode.type() == FileType.FILE;
      return wof ? point : null;
    }

    /** A regular file's data, if any; throws {@link AbsentDataException} if it was moved away. */
    @Nullable Stream data() throws IOException {
      Stream data = record.stream(TYPE_DATA, Attribute.NO_NAME);
      Absence absence =
          data == null ? null : AbsentData.of(flags, point == null ? 0 : point.tag(), data);
      if (absence != null) {
        String where = record.volume().source().description();
        throw new AbsentDataException(where, "file " + record.number(), absence);
      }
      return data;
    }
  }

  Kind of(FileRecord file) throws IOException {
    StandardInformation information = StandardInformation.of(file);
    int flags = information.flags();
    SpecialFile special = null;
    ReparsePoint point = null;
    if ((flags & FILE_REPARSE_POINT) != 0) {
      point = ReparsePoint.read(file);
      special = point == null ? null : reparsed(file, point, flags);
    } else if ((flags & FILE_SYSTEM) != 0 && !file.isDirectory()) {
      special = SpecialFile.interix(file, flags);
    }
    if (special == null) {
      special = SpecialFile.plain(file.isDirectory());
    }
    Inode inode = inode(file, special, information);
    return new Kind(file, inode, special.target(), flags, point);
  }

  private @Nullable SpecialFile reparsed(FileRecord file, ReparsePoint point, int flags)
      throws IOException {
    if (point.isLink(file.isDirectory())) {
      return SpecialFile.link(targets.of(file, point));
    }
    return SpecialFile.wsl(file, point, flags);
  }

  private static Inode inode(FileRecord file, SpecialFile special, StandardInformation information)
      throws IOException {
    return new Inode(
        file.number(),
        special.type(),
        special.mode(),
        0,
        0,
        switch (special.type()) {
          case FILE -> size(file);
          case SYMLINK -> special.target().length;
          default -> 0;
        },
        information.seconds(),
        information.nanos(),
        names(file),
        special.major(),
        special.minor());
  }

  private static long size(FileRecord file) throws IOException {
    Attribute data = file.first(TYPE_DATA, Attribute.NO_NAME);
    if (data == null || data.isResident()) {
      return data == null ? 0 : data.valueLength();
    }
    Stream.checkSizes(file.volume(), data);
    return data.dataSize();
  }

  /** The link count: all names except DOS-only ones. */
  private static long names(FileRecord file) {
    long names = 0;
    for (Attribute attribute : file.attributes()) {
      boolean name =
          attribute.type() == TYPE_FILE_NAME
              && attribute.isResident()
              && attribute.valueLength() > NAME_SPACE;
      if (name && attribute.value()[NAME_SPACE] != NAMESPACE_DOS) {
        names++;
      }
    }
    return names;
  }
}
