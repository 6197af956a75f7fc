"""One file with a copy of its content in memory, and random operations on both.

An operation changes the copy first. So the copy has what was meant if the file system dies meanwhile.
"""
import ctypes
import errno
import mmap
import os

KEEP_SIZE, PUNCH_HOLE = 1, 2
BLOCK = 4096
libc = ctypes.CDLL(None, use_errno=True)
libc.fallocate.argtypes = [ctypes.c_int, ctypes.c_int, ctypes.c_int64, ctypes.c_int64]


class Difference(Exception):
    """What was read is not what was written."""


def fallocate(file, mode, offset, length, what):
    if libc.fallocate(file, mode, offset, length):
        error = ctypes.get_errno()
        if error == errno.EOPNOTSUPP:
            raise NotImplementedError(what)
        raise OSError(error, os.strerror(error), what)


class File:
    def __init__(self, path, limit, draw):
        self.path, self.limit, self.draw = path, limit, draw
        self.content = bytearray()
        self.file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o644)

    def size(self):
        return len(self.content)

    def range(self, limit):
        """An offset and a length below the limit; half of them are whole blocks, as of a disk."""
        offset = self.draw.randrange(limit)
        length = min(self.draw.choice((1, 100, BLOCK, 5 * BLOCK, 200_000)) * self.draw.randint(1, 3), limit - offset)
        if self.draw.random() < 0.5:
            offset, length = offset // BLOCK * BLOCK, max(length // BLOCK, 1) * BLOCK
        return offset, min(length, limit - offset)

    def data(self, length):
        """New bytes, zeros, or blocks that were written before."""
        kind = self.draw.random()
        if kind < 0.1:
            return bytes(length)
        if kind < 0.4:
            block = bytes([self.draw.randrange(1, 8)]) * (BLOCK - 8)
            return b"".join(number.to_bytes(8, "big") + block for number in range(length // BLOCK + 1))[:length]
        return self.draw.randbytes(length)

    def put(self, offset, data):
        """Changes the copy in memory."""
        if offset > self.size():
            self.content.extend(bytes(offset - self.size()))
        self.content[offset : offset + len(data)] = data

    def compare(self, offset, length, read=None):
        """Reads a range; the file's size is compared with each."""
        size = os.fstat(self.file).st_size
        if size != self.size():
            raise Difference(f"{self.path} has {size} bytes, not {self.size()}")
        found = read if read is not None else self.pread(offset, length)
        expected = self.content[offset : offset + length]
        if found != expected:
            at = next((i for i, (a, b) in enumerate(zip(found, expected)) if a != b), min(len(found), len(expected)))
            raise Difference(
                f"{self.path} differs at {offset + at} of a range from {offset}, {len(found)} of {len(expected)} bytes long: "
                f"{found[at : at + 8].hex()} instead of {expected[at : at + 8].hex()}"
            )

    def pread(self, offset, length):
        parts = []
        while length > 0 and (part := os.pread(self.file, length, offset)):
            parts.append(part)
            offset, length = offset + len(part), length - len(part)
        return b"".join(parts)

    def pwrite(self, offset, data):
        self.put(offset, data)
        done = 0
        while done < len(data):
            done += os.pwrite(self.file, data[done:], offset + done)

    def write(self):
        offset, length = self.range(self.limit)
        self.pwrite(offset, self.data(length))
        return offset, length

    def append(self):
        length = min(self.limit - self.size(), self.draw.randint(1, 10_000))
        self.pwrite(self.size(), self.data(length))
        return length

    def read(self):
        offset, length = self.range(self.limit)
        self.compare(offset, length)
        return offset, length

    def truncate(self):
        size = self.draw.randrange(self.limit)
        del self.content[size:]
        self.put(size, b"")
        os.ftruncate(self.file, size)
        return size

    def punch(self):
        offset, length = self.range(self.limit)
        self.content[offset : offset + length] = bytes(max(0, min(length, self.size() - offset)))
        fallocate(self.file, KEEP_SIZE | PUNCH_HOLE, offset, length, "punched holes")
        return offset, length

    def allocate(self):
        offset, length = self.range(self.limit)
        self.put(max(self.size(), offset + length), b"")
        fallocate(self.file, 0, offset, length, "fallocate")
        return offset, length

    def map_read(self):
        if not self.size():
            return "nothing"
        offset, length = self.range(self.size())
        with mmap.mmap(self.file, self.size(), mmap.MAP_SHARED, mmap.PROT_READ) as mapped:
            self.compare(offset, length, mapped[offset : offset + length])
        return offset, length

    def map_write(self):
        if not self.size():
            return "nothing"
        offset, length = self.range(self.size())
        data = self.data(length)
        with mmap.mmap(self.file, self.size(), mmap.MAP_SHARED) as mapped:
            mapped[offset : offset + length] = data
            if self.draw.random() < 0.5:
                mapped.flush()
        self.put(offset, data)
        return offset, length

    def copy(self, source):
        """Copies within the kernel, as cp does."""
        if not source.size():
            return "nothing"
        start, length = source.range(source.size())
        offset = self.draw.choice((start, self.draw.randrange(self.limit)))
        length = min(length, self.limit - offset)
        if source is self and abs(start - offset) < length:
            return "nothing"
        if not length:
            return "nothing"
        self.copy_range(source, start, offset, length)
        return source.path, start, offset, length

    def copy_range(self, source, start, offset, length):
        self.put(offset, bytes(source.content[start : start + length]))
        done = 0
        while done < length:
            part = os.copy_file_range(source.file, self.file, length - done, start + done, offset + done)
            if not part:
                raise Difference(f"copy_file_range ended after {done} of {length} bytes")
            done += part

    def holes(self):
        """What is reported as a hole must be zeros."""
        offset = 0
        while offset < self.size():
            try:
                data = os.lseek(self.file, offset, os.SEEK_DATA)
            except OSError as error:
                if error.errno != errno.ENXIO:
                    raise
                data = self.size()
            if self.content.count(0, offset, data) != data - offset:
                raise Difference(f"{self.path} has data between {offset} and {data}, reported as a hole")
            offset = os.lseek(self.file, data, os.SEEK_HOLE) if data < self.size() else data
        return offset

    def sync(self):
        self.draw.choice((os.fsync, os.fdatasync))(self.file)

    def forget(self):
        """Lets the kernel forget the file, so that the next read asks the file system."""
        os.fsync(self.file)
        os.posix_fadvise(self.file, 0, 0, os.POSIX_FADV_DONTNEED)

    def reopen(self):
        os.close(self.file)
        self.file = os.open(self.path, os.O_RDWR)

    def rename(self):
        os.rename(self.path, self.path + ".new")
        os.rename(self.path + ".new", self.path)

    def replace(self):
        """Removes the file while it is open, and makes a new one with its content."""
        old = self.file
        os.unlink(self.path)
        self.compare(0, self.size())
        self.file = os.open(self.path, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o644)
        self.pwrite(0, bytes(self.content))
        os.close(old)

    def remove(self):
        os.close(self.file)
        os.unlink(self.path)
