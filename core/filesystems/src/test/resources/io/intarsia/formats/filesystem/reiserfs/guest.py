"""Runs in the VM of make.sh. Writes each NAME.img, and NAME.txt with what Linux lists in it."""
import contextlib, ctypes, hashlib, os, shutil, stat, struct, subprocess

UUID = "0f1e2d3c-0000-4000-8000-0123456789ab"
MAX_HASHED = 1 << 24
OLD = "rw"  # format 3.5 mounts only without attributes


def run(command):
    return subprocess.run(command, shell=True, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def mkfs(image, mebibytes, options):
    run(f"rm -f {image}; truncate -s {mebibytes}M {image}; mkreiserfs -q -ff {options} {image} 2>&1")


@contextlib.contextmanager
def mounted(image, options="user_xattr,acl"):
    back = os.getcwd()
    run(f"mount -t reiserfs -o loop,noatime,tails=on,{options} {image} /mnt")
    os.chdir("/mnt")
    yield
    os.chdir(back)
    run("umount -d /mnt")


def text(name, size):
    """No two places have the same bytes, and they compress well."""
    return b"".join((b"%s %d " % (os.fsencode(name), at)).ljust(256, b".") for at in range(0, size, 256))[:size]


def write(name, size, at=0, sync=False):
    file = os.open(name, os.O_WRONLY | os.O_CREAT, 0o644)
    os.pwrite(file, text(name, size), at)
    if sync:
        os.fsync(file)
    os.close(file)


def directories(top):
    for path in ("a/b/c", "tails"):
        os.makedirs(f"{top}/{path}", exist_ok=True)


def fill(top, colliding=(), files=120):
    """Nearly all names have 8 bytes or more, see mkfs_old."""
    directories(top)
    os.chdir(top)
    for size in (0, 1, 7, 8, 9, 511, 512, 1000, 3000, 3976, 4095, 4096, 4097, 5000, 8192, 8300, 12400, 70001):
        write(f"of-size-{size}", size)
    for i in range(files):
        write(f"tails/tail-{i}-n{'n' * (i % 90)}", 37 * i % 1500)
    for i in range(0, files, 7):
        os.unlink(f"tails/tail-{i}-n{'n' * (i % 90)}")
    for name in colliding:
        write(f"a/{name}", 20)
    write("with-holes", 100, 9000)
    write("with-holes", 5000, 6_000_000)
    os.truncate("with-holes", 6_100_000)
    write("has-grown", 300)
    write("has-grown", 300, 300)
    write("has-shrunk", 30000)
    os.truncate("has-shrunk", 4200)
    for name in (b"caf\xe9 \xff latin", "Grüße UTF-8".encode(), b"x" * 255, b"exactly8", b".reiserfs_priv"):
        write(name, 30)
    os.link("of-size-1000", "a/b/hard-link-with-a-long-name")
    os.link("of-size-1000", "a/b/h")
    os.rename("of-size-3000", "a/b/c/has-moved")
    os.symlink("of-size-1", "short-link")
    os.symlink("t/" * 150, "long-link")
    os.mknod("char-device", stat.S_IFCHR | 0o600, os.makedev(5, 1))
    os.mknod("block-device", stat.S_IFBLK | 0o660, os.makedev(259, 70000))
    os.mknod("unix-socket", stat.S_IFSOCK | 0o755)
    os.mkfifo("named-pipe")
    os.chown("of-size-7", 60000, 65000)
    os.chmod("of-size-7", 0o6755)
    os.chmod("a", 0o1777)
    os.utime("of-size-8", (0, 4_000_000_000))
    os.chdir("/mnt")


def fill_new(top):
    """What only format 3.6 has."""
    os.chown(f"{top}/of-size-9", 4_000_000_000, 70000)
    entries = ((1, 6, -1), (2, 4, 10000), (4, 4, -1), (8, 5, 70000), (16, 7, -1), (32, 4, -1))
    acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    for path, name, value in (
        ("of-size-1", "user.empty", b""), ("of-size-1", "user.long", text("long", 9000)), ("of-size-1", "user.caf\udce9", b"\0\1"),
        ("of-size-1000", "security.selinux", b"system_u:object_r:etc_t:s0\0"), ("short-link", "trusted.link", b"l"),
        ("char-device", "trusted.device", b"c"), ("named-pipe", "trusted.fifo", b"f"), ("of-size-511", "user.removed", b"r"),
        ("of-size-512", "system.posix_acl_access", acl), ("a/b", "system.posix_acl_default", acl),
    ):
        os.setxattr(f"{top}/{path}", name, value, follow_symlinks=False)
    os.removexattr(f"{top}/of-size-511", "user.removed")
    write(f"{top}/a/b/inherits", 10)


def colliding(hash_name):
    """Names that share their hash. The lowest 7 bits of a position in a directory count such names."""
    mkfs("/tmp/scratch", 16, f"-s 513 -h {hash_name}")
    positions = {}
    with mounted("/tmp/scratch"):
        write("first", 0)
        for i in range(12000):
            os.link("first", hashlib.md5(b"%d" % i).hexdigest()[:10])
        directory, buffer, position = os.open(".", os.O_RDONLY), ctypes.create_string_buffer(1 << 20), 0
        size, at = ctypes.CDLL(None).getdents64(directory, buffer, len(buffer)), 0
        os.close(directory)
        entries = buffer.raw
        while at < size:
            following, length = struct.unpack_from("<qH", entries, at + 8)
            positions.setdefault(position >> 7, []).append(entries[at + 19:at + length].split(b"\0")[0].decode())
            position, at = following, at + length
    names = [name for hashed, same in positions.items() if hashed and len(same) > 1 for name in same]
    assert names, hash_name
    return names[:20]


def attribute(path, name):
    """Access control lists take the form that ext4 has on disk."""
    value = os.getxattr(path, name, follow_symlinks=False)
    if not name.startswith("system.posix_acl"):
        return value
    entries = (value[at:at + 8] for at in range(4, len(value), 8))
    return b"\1\0\0\0" + b"".join(entry if entry[0] in (2, 8) else entry[:4] for entry in entries)


def lines(path):
    """The form of Listing.java, and a line for the numbers of each device."""
    here = "." + path
    info = os.lstat(here)
    kind, body = stat.filemode(info.st_mode)[0].replace("-", "f"), ""
    if kind == "l":
        body = os.readlink(here)
    elif kind == "f" and info.st_size <= MAX_HASHED:
        with open(here, "rb") as file:
            body = hashlib.sha256(file.read()).hexdigest()
    if path:
        yield (f"{path}\t{kind}\t{stat.S_IMODE(info.st_mode):o}\t{info.st_uid}\t{info.st_gid}"
               f"\t{info.st_size if kind in 'fl' else 0}\t{int(info.st_mtime)}.000000000\t{info.st_nlink}\t{body}")
    if kind in "bc":
        yield f"{path}\tdevice\t{os.major(info.st_rdev)}:{os.minor(info.st_rdev)}"
    try:
        names = os.listxattr(here, follow_symlinks=False)
    except OSError as error:
        assert error.errno == 95  # inodes of format 3.5 have none
        names = []
    for name in names:
        yield f"{path or '/'}\tx\t{name}=0x{attribute(here, name).hex()}"
    if kind == "d":
        for name in os.listdir(here):
            yield from lines(f"{path}/{name}")


def listing(image):
    """Of a copy, since a mount replays the journal."""
    shutil.copy(image, "/tmp/copy")
    with open(image.replace(".img", ".txt"), "wb") as out, mounted("/tmp/copy", OLD if "v35" in image else "user_xattr,acl"):
        out.writelines(os.fsencode(line + "\n") for line in sorted(lines("")))
    print(image, run("dmesg -c | grep -i 'replayed\\|truncating\\|removing\\|completed' || :"))


class Image:
    """The bytes of an image whose superblock is at 64 KiB."""

    def __init__(self, path):
        with open(path, "rb") as file:
            self.bytes = bytearray(file.read())
        self.journal, _, self.length = struct.unpack_from("<III", self.bytes, 65536 + 12)
        self.size, = struct.unpack_from("<H", self.bytes, 65536 + 44)

    def at(self, position):
        return (self.journal + position % self.length) * self.size

    def transactions(self):
        """Position, id, length and mount of those that are not flushed."""
        last, position = struct.unpack_from("<II", self.bytes, (self.journal + self.length) * self.size)
        while self.bytes.startswith(b"ReIsErLB", self.at(position) + self.size - 12):
            number, length, mount = struct.unpack_from("<III", self.bytes, self.at(position))
            if number <= last:
                break
            yield position, number, length, mount
            last, position = number, (position + length + 2) % self.length

    def put(self, at, data):
        self.bytes[at:at + len(data)] = data

    def save(self, path):
        with open(path, "wb") as file:
            file.write(self.bytes)


def mkfs_old(path, mebibytes, options):
    """Format 3.5 with the directories of fill("old").

    Format 3.5 does not pad names to 8 bytes. Linux 6.1 takes an item of a directory for damaged if its names are shorter on average,
    so it neither mounts what "mkreiserfs --format 3.5" makes nor makes directories there. So the empty directories are made as 3.6,
    and their stat data and the superblock are changed to 3.5 here. Linux writes all else.
    """
    mkfs(path, mebibytes, options)
    with mounted(path, OLD):
        directories("old")
    image = Image(path)
    leaf = struct.unpack_from("<I", image.bytes, 65536 + 8)[0] * image.size
    level, count = struct.unpack_from("<HH", image.bytes, leaf)
    assert level == 1
    heads = bodies = b""
    for i in range(count):
        key, entries, length, place, version = struct.unpack_from("<16s4H", image.bytes, leaf + 24 + 24 * i)
        body = bytes(image.bytes[leaf + place:leaf + place + length])
        if version:
            mode, _, links, size, *owners_times_blocks, _ = struct.unpack("<HHIQ7I", body)
            uid, gid, *times_blocks = owners_times_blocks
            body = struct.pack("<4H6I", mode, links, uid, gid, size, *times_blocks, 2**32 - 1)
        bodies = body + bodies
        heads += struct.pack("<16s4H", key, entries, len(body), image.size - len(bodies), 0)
    free = image.size - 24 - len(heads) - len(bodies)
    image.put(leaf, struct.pack("<3H18x", 1, count, free) + heads + bytes(free) + bodies)
    image.put(65536 + 46, struct.pack("<H", (image.size - 76) // 8 * 2))
    image.put(65536 + 72, bytes(2))
    image.put(65536 + 76, image.bytes[65536 + 204:65536 + image.size] + bytes(128))
    if image.bytes.startswith(b"ReIsEr2Fs", 65536 + 52):
        image.put(65536 + 52, b"ReIsErFs\0")
    image.save(path)


def clean():
    mkfs("v36-r5.img", 44, f"-u {UUID} -l Marquetry")
    names = colliding("r5")
    with mounted("v36-r5.img"):
        fill("new", names)
        fill_new("new")
        os.setxattr(".", "user.root", b"top")
        write("huge", 10)
        write("huge", 5000, (4 << 30) + 1000)
    mkfs_old("v35-rupasov.img", 35, "-h rupasov")
    names = colliding("rupasov")
    with mounted("v35-rupasov.img", OLD):
        fill("old", names)
    mkfs_old("converted-tea.img", 5, "-h tea -s 513")
    names = colliding("tea")
    with mounted("converted-tea.img", OLD):
        fill("old", names)
    with mounted("converted-tea.img", "conv"):
        fill("old/new", names)
    with mounted("converted-tea.img"):
        fill_new("old/new")
        write("old/of-size-1", 6000, 1)
        write("old/a/in-between", 600)
    for size in (512, 1024):
        mkfs(f"blocks-{size}.img", 3, f"-b {size} -s 513")
        with mounted(f"blocks-{size}.img"):
            fill("new")
            if size > 512:  # else an attribute does not fit into a transaction, and Linux stops
                fill_new("new")


def old_layout():
    """No tool makes it today: the superblock is at 8 KiB, and all bitmaps and the journal follow it.

    It has format 3.6, as after a conversion: Linux 6.1 looks for the bitmaps of format 3.5 at the new places only.
    """
    mkfs("at-8k.img", 33, "-b 2048")
    image = Image("at-8k.img")
    size, moved = image.size, b""
    image.put(image.at(0), bytes(image.length * size))
    for number in (32, 33, 8 * size, image.journal + image.length):
        moved += image.bytes[number * size:(number + 1) * size]
        image.put(number * size, bytes(size))
    for at, blocks in ((8192, moved[:-size]), ((7 + image.length) * size, moved[-size:])):
        image.put(at, blocks[:12] + struct.pack("<I", 7) + blocks[16:])
    image.save("at-8k.img")
    with mounted("at-8k.img"):
        fill("new")


def crashed():
    """The journal goes around and holds data. Its last transaction has no commit. Two files have save links."""
    mkfs("/tmp/live", 6, "-s 513")
    with mounted("/tmp/live"):
        fill("before", files=40)
        write("truncated", 0x12345)
        os.chown("truncated", 4242, 4242)
        for name in ("stand-in", "unlinked"):
            write(name, 9000)
        truncated, stand_in = os.stat("truncated").st_ino, os.stat("stand-in").st_ino
    with mounted("/tmp/live", "data=journal,user_xattr,acl"), open("stand-in"), open("unlinked"):
        os.unlink("stand-in")
        os.unlink("unlinked")
        fill_new("before")
        for i in range(2000):
            write(f"file-{i}", 5000 + i, sync=True)
            if i % 3:
                os.unlink(f"file-{i - 1}")
            image = Image("/tmp/live")
            live = list(image.transactions())
            if any(position + 2 < image.length < position + length for position, _, length, _ in live[:-2]):
                break
        else:
            raise AssertionError("no transaction goes around")
    position, _, length, _ = live[-1]
    image.put(image.at(position + length + 1), bytes(image.size))
    # No crash can be timed into a truncation. So one save link and one size are changed to say that.
    for old, new in (
        (struct.pack("<4I", 2**32 - 1, stand_in, 4097, 2**32 - 1), struct.pack("<4I", 2**32 - 1, truncated, 1, 2**32 - 2)),
        (struct.pack("<QI", 0x12345, 4242), struct.pack("<QI", 10000, 4242)),
    ):
        assert old in image.bytes
        image.bytes = image.bytes.replace(old, new)
    image.save("crashed.img")


def first_mount():
    """No transaction was ever flushed. The last one is added here: it is so long that its commit block names blocks."""
    mkfs("/tmp/live", 10, "-b 1024")
    with mounted("/tmp/live"):
        write("rewritten", 255 * 1024)
        os.sync()
        fill("new", files=40)
        write("last", 5000, sync=True)
        image = Image("/tmp/live")
    position, number, length, mount = list(image.transactions())[-1]
    position += length + 2
    blocks = [image.bytes.index(b"rewritten %d " % (i * 1024)) // 1024 for i in range(255)]
    descriptor = struct.pack("<253I8s4x", number + 1, 255, mount, *blocks[:250], b"ReIsErLB")
    commit = struct.pack("<7I", number + 1, 255, *blocks[250:])
    image.put(image.at(position), descriptor + text("from the journal", 255 * 1024) + commit)
    image.save("first-mount.img")


def journal_elsewhere():
    run("truncate -s 4M /tmp/journal; losetup /dev/loop7 /tmp/journal")
    mkfs("journal-elsewhere.img", 2, "-j /dev/loop7 -s 513")
    with mounted("journal-elsewhere.img"):
        fill("new", files=10)


if __name__ == "__main__":
    for make in (clean, old_layout, crashed, first_mount, journal_elsewhere):
        make()
    for name in sorted(os.listdir()):
        listing(name)
    mkfs("v35-blank.img", 3, "--format 3.5 -s 513")
