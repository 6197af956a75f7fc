"""The calls on files and mounts. A target is an open file or a path, whose last component is not followed."""
from __future__ import annotations

import ctypes
import errno
import os
import stat
import time

import linux
from channel import Value

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Callable

SECOND = 10 ** 9
FS_IOC_GETFLAGS, FS_IOC_SETFLAGS = 0x80086601, 0x40086602
AT_FDCWD = -100
KERN_WARNING, MAX_KERNEL_WARNINGS = 4, 3
PUNCTUATION = bytes.maketrans(b'():,', b'    ')


def is_open(target: Value) -> bool:
    """Python rejects follow_symlinks=False for an open file."""
    return isinstance(target, int)


def status(target: Value, follows: int) -> list[Value]:
    file = os.stat(target, follow_symlinks=bool(follows) or is_open(target))
    return [file.st_dev, file.st_ino, file.st_mode, file.st_nlink, file.st_uid, file.st_gid, file.st_rdev, file.st_size, file.st_blocks,
            *divmod(file.st_atime_ns, SECOND), *divmod(file.st_mtime_ns, SECOND), *divmod(file.st_ctime_ns, SECOND)]


def open_file(path: bytes, flags: int, mode: int) -> list[Value]:
    return [os.open(path, flags | os.O_NOFOLLOW | os.O_NONBLOCK | os.O_NOCTTY, mode)]


def write(descriptor: int, offset: int, content: bytes) -> None:
    done = 0
    while done < len(content):
        done += os.pwrite(descriptor, content[done:], offset + done)


def entries(path: bytes) -> list[Value]:
    """The name, inode number and type of each entry; the type of a special file is 0."""
    values: list[Value] = []
    with os.scandir(path) as directory:
        for entry in directory:
            kind = stat.S_IFLNK if entry.is_symlink() else stat.S_IFDIR if entry.is_dir() else stat.S_IFREG if entry.is_file() else 0
            values += [entry.name, entry.inode(), kind]
    return values


def locate(directory: int) -> list[Value]:
    """The present path of an open directory."""
    os.fchdir(directory)
    try:
        return [os.getcwdb()]
    finally:
        os.chdir('/')


def set_times(target: Value, accessed: int, accessed_nanos: int, modified: int, modified_nanos: int) -> None:
    os.utime(target, ns=(accessed * SECOND + accessed_nanos, modified * SECOND + modified_nanos), follow_symlinks=is_open(target))


def inode_flags(descriptor: int, new: int) -> list[Value]:
    """Returns the flags that lsattr shows, after setting them unless new is negative."""
    flags = ctypes.c_long(max(new, 0))
    linux.call('ioctl', descriptor, FS_IOC_GETFLAGS if new < 0 else FS_IOC_SETFLAGS, ctypes.byref(flags))
    return [flags.value]


def space(path: bytes) -> list[Value]:
    found = os.statvfs(path)
    return [found.f_blocks * found.f_frsize, found.f_bavail * found.f_frsize, found.f_favail, found.f_flag & os.ST_RDONLY]


def sync_file_system(path: bytes) -> None:
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        linux.call('syncfs', descriptor)
    finally:
        os.close(descriptor)


def has_label(path: bytes) -> bool:
    try:
        os.getxattr(path, b'security.selinux', follow_symlinks=False)
        return True
    except OSError as error:
        return error.errno != errno.ENODATA


def has_changed_file(top: bytes, since_seconds: int, only_unlabeled: int) -> list[Value]:
    """Searches one file system for a file that has changed since a time."""
    device = os.stat(top).st_dev
    directories = [top]
    while directories:
        with os.scandir(directories.pop()) as directory:
            for entry in directory:
                file = entry.stat(follow_symlinks=False)
                if file.st_dev != device or entry.name == b'lost+found':
                    continue
                if file.st_ctime >= since_seconds and not (only_unlabeled and has_label(entry.path)):
                    return [1]
                if stat.S_ISDIR(file.st_mode):
                    directories.append(entry.path)
    return [0]


def kernel_warnings(device: bytes, after: int) -> list[Value]:
    """The number of the kernel's last message, and the first warnings about a block device that follow the message 'after'."""
    last = after
    found: list[Value] = []
    descriptor = os.open('/dev/kmsg', os.O_RDONLY | os.O_NONBLOCK)
    try:
        while True:
            try:
                header, text = os.read(descriptor, 8192).split(b'\n')[0].split(b';', 1)
            except BrokenPipeError:  # the oldest messages were overwritten meanwhile
                continue
            except BlockingIOError:
                return [last, *found[:MAX_KERNEL_WARNINGS]]
            priority, last = map(int, header.split(b',')[:2])
            if last > after and priority <= KERN_WARNING and device in text.translate(PUNCTUATION).split():
                found.append(text)
    finally:
        os.close(descriptor)


def write_setting(path: bytes, value: bytes) -> None:
    """For the kernel's own files, which may refuse a write at an offset."""
    with open(path, 'wb') as file:
        file.write(value)


def set_umask(mask: int) -> None:
    os.umask(mask)


def set_clock(nanos: int) -> None:
    time.clock_settime_ns(time.CLOCK_REALTIME, nanos)


def without_result(function: str) -> Callable[..., None]:
    def run(*arguments: Value) -> None:
        linux.call(function, *arguments)
    return run


CALLS: dict[bytes, Callable[..., list[Value] | None]] = {
    b'stat': status,
    b'open': open_file,
    b'read': lambda descriptor, offset, length: [os.pread(descriptor, length, offset)],
    b'write': write,
    b'truncate': os.truncate,
    b'fallocate': without_result('fallocate'),
    b'flags': inode_flags,
    b'fsync': os.fsync,
    b'close': os.close,
    b'list': entries,
    b'mkdir': os.mkdir,
    b'mknod': os.mknod,
    b'symlink': os.symlink,
    b'readlink': lambda path: [os.readlink(path)],
    b'realpath': lambda path: [os.path.realpath(path)],
    b'locate': locate,
    b'link': lambda old, new: without_result('linkat')(AT_FDCWD, old, AT_FDCWD, new, 0),
    b'rename': lambda old, new, flags: without_result('renameat2')(AT_FDCWD, old, AT_FDCWD, new, flags),
    b'unlink': os.unlink,
    b'rmdir': os.rmdir,
    b'chmod': os.chmod,
    b'chown': lambda target, user, group: os.chown(target, user, group, follow_symlinks=is_open(target)),
    b'utimes': set_times,
    b'getxattr': lambda target, name: [os.getxattr(target, name, follow_symlinks=is_open(target))],
    b'setxattr': lambda target, name, value, flags: os.setxattr(target, name, value, flags, follow_symlinks=is_open(target)),
    b'listxattr': lambda target: [os.fsencode(name) for name in os.listxattr(target, follow_symlinks=is_open(target))],
    b'removexattr': lambda target, name: os.removexattr(target, name, follow_symlinks=is_open(target)),
    b'statfs': space,
    b'syncfs': sync_file_system,
    b'mount': linux.mount,
    b'umount': without_result('umount'),
    b'has_changed_file': has_changed_file,
    b'kernel_warnings': kernel_warnings,
    b'write_setting': write_setting,
    b'umask': set_umask,
    b'set_clock': set_clock,
}
