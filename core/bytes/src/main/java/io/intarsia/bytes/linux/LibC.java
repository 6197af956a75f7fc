package io.intarsia.bytes.linux;

import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Every function of the C library that the program calls. No other class looks up symbols, so that
 * a test can check each against the oldest supported glibc.
 */
@SuppressWarnings("ImmutableEnumChecker") // the address is only a cache
public enum LibC {
  ABS,
  CHMOD,
  CLOSE,
  DUP,
  DUP2,
  EXECV,
  FALLOCATE,
  FCHMOD,
  FCHOWN,
  FCHOWNAT,
  FCNTL,
  FDATASYNC,
  FLOCK,
  FSETXATTR,
  FSTATFS,
  FSYNC,
  FTRUNCATE,
  FUTIMENS,
  GETEUID,
  GETGRNAM,
  GETPEERNAME,
  GETPWNAM,
  GETSOCKOPT,
  IOCTL,
  LINKAT,
  LSEEK,
  LSETXATTR,
  MKDIRAT,
  MOUNT,
  OPEN,
  OPENAT,
  PIPE2,
  POLL,
  POSIX_FADVISE,
  POSIX_SPAWNP,
  POSIX_SPAWN_FILE_ACTIONS_ADDDUP2,
  POSIX_SPAWN_FILE_ACTIONS_DESTROY,
  POSIX_SPAWN_FILE_ACTIONS_INIT,
  PRCTL,
  PREAD,
  PWRITE,
  READ,
  RECVMSG,
  RENAMEAT,
  SETPRIORITY,
  SETSID,
  SIGACTION,
  SOCKETPAIR,
  STATFS,
  STRERROR,
  SYMLINKAT,
  SYNCFS,
  SYNC_FILE_RANGE,
  SYSCALL,
  TEE,
  UMOUNT2,
  UNLINKAT,
  UNSHARE,
  UTIMENSAT,
  WAITPID,
  WRITE;

  private volatile @Nullable MemorySegment address;

  /** The function's name in C. */
  public String symbol() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Looks the function up on first use. */
  public MemorySegment address() {
    MemorySegment found = address;
    if (found == null) {
      found = Linker.nativeLinker().defaultLookup().findOrThrow(symbol());
      address = found;
    }
    return found;
  }
}
