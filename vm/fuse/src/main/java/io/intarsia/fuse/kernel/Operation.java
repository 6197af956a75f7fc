package io.intarsia.fuse.kernel;

/** The FUSE opcodes, with the names and numbers of {@code linux/fuse.h}. */
public enum Operation {
  LOOKUP(1),
  FORGET(2),
  GETATTR(3),
  SETATTR(4),
  READLINK(5),
  SYMLINK(6),
  MKNOD(8),
  MKDIR(9),
  UNLINK(10),
  RMDIR(11),
  RENAME(12),
  LINK(13),
  OPEN(14),
  READ(15),
  WRITE(16),
  STATFS(17),
  RELEASE(18),
  FSYNC(20),
  SETXATTR(21),
  GETXATTR(22),
  LISTXATTR(23),
  REMOVEXATTR(24),
  FLUSH(25),
  INIT(26),
  OPENDIR(27),
  READDIR(28),
  RELEASEDIR(29),
  FSYNCDIR(30),
  ACCESS(34),
  CREATE(35),
  DESTROY(38),
  IOCTL(39),
  BATCH_FORGET(42),
  FALLOCATE(43),
  READDIRPLUS(44),
  RENAME2(45),
  LSEEK(46),
  COPY_FILE_RANGE(47),
  TMPFILE(51),

  /** Anything else, which no mount answers. */
  UNKNOWN(52);

  private static final Operation[] BY_NUMBER = new Operation[UNKNOWN.number + 1];

  static {
    for (Operation operation : values()) {
      BY_NUMBER[operation.number] = operation;
    }
  }

  private final int number;

  Operation(int number) {
    this.number = number;
  }

  static Operation of(int number) {
    Operation known = number < 0 || number > UNKNOWN.number ? null : BY_NUMBER[number];
    return known == null ? UNKNOWN : known;
  }
}
