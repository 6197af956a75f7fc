#!/usr/bin/python3
"""read-cache.py [SECONDS [SEED]]: ten NBD servers share one read cache while everything around them goes wrong.

Each server has a clone of one image, and a client that compares every read with a model. Meanwhile servers are killed, cache files are
damaged and deleted, gc moves data, and the disk fills up. No read may return a wrong byte, and no acknowledged write may be lost.
At the end, a check-in must succeed that fits only if the cache gives way, and the cache moves to a file system with few inodes.
Needs root, for a small file system, and python3-libnbd.
"""
import concurrent.futures, glob, os, random, shutil, subprocess, sys, tempfile, time
import nbd

SERVERS, DISK_BYTES, BLOCK, FILE_SYSTEM_MIB = 10, 96 << 20, 4096, 1200
PROGRAM = os.environ.get("INTARSIA_COMMAND", os.path.join(os.path.dirname(os.path.abspath(__file__)), "../intarsia"))
SECONDS = int(sys.argv[1]) if len(sys.argv) > 1 else 60
SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
work = tempfile.mkdtemp(prefix="intarsia-cache.")
disk, store = f"{work}/disk", f"{work}/disk/store"
servers = {}


def intarsia(*words, check=True):
    return subprocess.run([PROGRAM, "--store", store, "-q", *words], check=check, stdout=subprocess.DEVNULL, timeout=600).returncode


def frames():
    return glob.glob(f"{store}/read-cache/*-*")


def check_in(name, data):
    with open(f"{work}/image", "wb") as file:
        file.write(data)
    intarsia("checkin", f"{work}/image", name)


def connect(number):
    """Starts the server whenever it is not running, as on a full disk."""
    socket, deadline = f"{work}/{number}.sock", time.monotonic() + 300
    while time.monotonic() < deadline:
        if number not in servers or servers[number].poll() is not None:
            if os.path.exists(socket):
                os.remove(socket)
            with open(f"{work}/{number}.log", "a") as log:
                command = [PROGRAM, "--store", store, "nbd", f"live/vm{number}", "--listen", f"unix:{socket}"]
                servers[number] = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=log)
        try:
            handle = nbd.NBD()
            handle.connect_uri(f"nbd+unix:///live/vm{number}?socket={socket}")
            return handle
        except nbd.Error:
            time.sleep(0.2)
    raise AssertionError(f"server {number} does not start")


def client(number, image, end):
    """A write that fails is repeated, as QEMU does, so the model always knows the disk."""
    choice, model, handle = random.Random(SEED * 100 + number), bytearray(image), connect(number)
    requests, appended = 0, 0

    def persist(request):
        nonlocal handle
        for _ in range(3000):
            try:
                return request(handle)
            except nbd.Error as error:
                if error.errno == "ENOSPC":
                    time.sleep(0.1)
                elif handle.aio_is_ready():
                    raise
                else:
                    handle = connect(number)
        raise AssertionError("a request never succeeds")

    def compare(offset, length):
        assert persist(lambda h: h.pread(length, offset)) == model[offset : offset + length], f"vm{number}: wrong bytes at {offset}"

    while time.monotonic() < end:
        length = choice.choice([512, BLOCK, 5000, 70_000])
        offset, kind = choice.randrange(DISK_BYTES - length), choice.random()
        if kind < 0.9:
            compare(offset, length)
        else:
            if kind < 0.97:  # a log
                offset, length = appended, min(length, 5000)
                appended = (appended + length) % (4 << 20)
            data = choice.randbytes(min(length, 5000))
            persist(lambda h: (h.pwrite(data, offset), h.flush()))
            model[offset : offset + len(data)] = data
        requests += 1
        time.sleep(0.005)
    servers[number].kill()
    for offset in range(0, DISK_BYTES, 4 << 20):
        compare(offset, 4 << 20)
    return requests


def damage(choice):
    for name in choice.sample(files := frames(), len(files) // 3):
        try:
            with open(name, "r+b") as file:
                at = choice.randrange(os.fstat(file.fileno()).st_size + 1)
                if choice.random() < 0.3:
                    file.truncate(at)
                else:
                    os.pwrite(file.fileno(), choice.randbytes(BLOCK), at)
        except OSError:
            pass  # evicted meanwhile, or the disk is full


def fill():
    subprocess.run(["dd", "if=/dev/zero", f"of={disk}/filler", "bs=1M", "status=none"], stderr=subprocess.DEVNULL)
    time.sleep(2)
    os.remove(f"{disk}/filler")


def main():
    choice = random.Random(SEED)
    image = bytes(choice.randbytes(DISK_BYTES).translate(bytes(range(16)) * 16))
    intarsia("init")
    # Half of each pack dies with this image, so gc moves the data that the clones read.
    check_in("mixed", b"".join(image[at : at + (1 << 20)] + choice.randbytes(1 << 20) for at in range(0, DISK_BYTES, 1 << 20)))
    check_in("base", image)
    intarsia("config", "gc.rewrite-below", "90%")
    for number in range(SERVERS):
        intarsia("clone", "base", f"vm{number}")
    troubles = {
        "kill": lambda: servers[choice.choice(list(servers))].kill(),
        "damage": lambda: damage(choice),
        "delete": lambda: shutil.rmtree(f"{store}/read-cache", ignore_errors=True),
        "gc": lambda: (intarsia("remove", "mixed@1", "--purge", check=False) if "gc" not in done else 0, intarsia("gc")),
        "fill": fill,
    }
    done, end = [], time.monotonic() + SECONDS
    with concurrent.futures.ThreadPoolExecutor(SERVERS) as pool:
        clients = [pool.submit(client, number, image, end) for number in range(SERVERS)]
        time.sleep(SECONDS / 5)
        while time.monotonic() < end or len(done) < len(troubles):
            for name in choice.sample(list(troubles), len(troubles)):
                troubles[name]()
                done.append(name)
                time.sleep(1)
        requests = sum(each.result() for each in clients)
    print(f"seed {SEED}: {requests} requests and {len(done)} troubles, without a wrong byte")

    handle = connect(0)
    for offset in range(0, 3 * DISK_BYTES, 4 << 20):
        handle.pread(4 << 20, offset % DISK_BYTES)
    cached = sum(map(os.path.getsize, frames()))
    assert cached > DISK_BYTES // 2, f"only {cached} bytes are cached"
    size = shutil.disk_usage(disk).free + cached // 4
    check_in("large", b"".join(choice.randbytes(1 << 20) for _ in range(int(size / 1.04) >> 20)))
    assert not frames(), "the cache has kept its space"
    intarsia("verify")
    print(f"the cache of {cached >> 20} MiB gave way to a check-in")

    # The store's disk is full now. This one has space for the whole image, but only 40 inodes beyond the reserve.
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=2G,nr_inodes=1064", "cache", f"{store}/read-cache"], check=True)
    servers[0].kill()
    servers[0].wait()
    handle = connect(0)
    for offset in range(0, 3 * DISK_BYTES, 4 << 20):
        handle.pread(4 << 20, offset % DISK_BYTES)
    assert 0 < len(frames()) < 40, f"{len(frames())} files are cached"
    print("a cache on a file system of its own keeps within that file system's inodes")


os.mkdir(disk)
subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={FILE_SYSTEM_MIB}M", "disk", disk], check=True)
try:
    main()
except BaseException:
    subprocess.run(["sh", "-c", f"tail -n 5 {work}/*.log"])
    raise
finally:
    for server in servers.values():
        server.kill()
        server.wait()
    subprocess.run(["umount", "-l", disk])
    shutil.rmtree(work)
