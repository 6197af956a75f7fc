#!/bin/sh
# cache.sh IMAGE... [--node NAME,...] [--directory DIR]: the bytes that a host fetches for an image which it never had, with an empty cache and after
# `cache fill`: by `deploy` from a server, and as a node that reads the whole disk. --node names the images that nodes read (default: all).
# The bytes are counted outside the program: by a relay before the server, and by the mock S3 server. Needs PostgreSQL and qemu-img.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
PYTHONPATH=$home/benchmarks/boots exec python3 -B - "${INTARSIA_COMMAND:-$home/intarsia}" "$@" <<'PYTHON'
import argparse, json, os, re, shutil, socket, statistics, subprocess, sys, tempfile, threading
from contextlib import ExitStack, closing, suppress
from bucket import Bucket
from database import Database
from node import Node, Store

parser = argparse.ArgumentParser(prog="cache.sh")
parser.add_argument("images", nargs="+")
parser.add_argument("--node")
parser.add_argument("--directory")
args = parser.parse_args(sys.argv[2:])
images = {os.path.splitext(os.path.basename(file))[0]: file for file in args.images}
MIB = 1 << 20


class Relay:
    """Passes connections on to a port, and counts what comes back."""

    def __init__(self, port):
        self.sent, self._port, self._lock = 0, port, threading.Lock()
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self):
        while True:
            client, server = self._listener.accept()[0], socket.create_connection(("127.0.0.1", self._port))
            for way in ((client, server, False), (server, client, True)):
                threading.Thread(target=self._copy, args=way, daemon=True).start()

    def _copy(self, source, target, counts):
        with suppress(OSError):
            while part := source.recv(MIB):
                with self._lock:
                    self.sent += len(part) * counts
                target.sendall(part)
            target.shutdown(socket.SHUT_WR)


class Hosts(Store):
    """Each new host begins with a copy of the cache that `filled` names."""
    filled = None

    def host(self, name):
        file = super().host(name)
        if self.filled:
            shutil.copytree(self.filled, os.path.join(self.directory, name, "local", "cache"))
        return file

    def json(self, host, *words):
        return json.loads(self.run(host, "--json", *words))


def disk_bytes(directory):
    return sum(os.path.getsize(os.path.join(folder, name)) for folder, _, names in os.walk(directory) for name in names)


def table(title, rows):
    print(f"\n{title}\n\n| image | empty cache | " + " | ".join(sizes) + " |\n|---|--:|" + "--:|" * len(sizes))
    for name, (empty, *filled) in rows.items():
        print(f"| {name} | {empty / MIB:.0f} MiB | " + " | ".join(f"{each / MIB:.0f} MiB, {each / empty:.0%}" for each in filled) + " |")
    medians = [statistics.median(row[i + 1] / row[0] for row in rows.values()) for i in range(len(sizes))]
    print("| median | | " + " | ".join(f"{each:.0%}" for each in medians) + " |", flush=True)


def fill(what, host, sent, cache, *words):
    before = sent()
    done = hosts.json(host, "cache", "fill", *words)
    print(f"{what}: {done['filledBytes'] / MIB:.0f} MiB filled, {disk_bytes(cache) / MIB:.0f} MiB in the cache,"
          f" {(sent() - before) / MIB:.0f} MiB fetched, {done['seconds']:.0f} s.", flush=True)
    return cache


def deployed(name, cache):
    disk, before = os.path.join(work, "disk.raw"), relay.sent
    hosts.run(relay.address, "deploy", name, disk, "--cache", cache)
    subprocess.run(["cmp", disk, images[name]], check=True)
    os.remove(disk)
    os.remove(disk + ".intarsia")
    return relay.sent - before


def on_node(name, cache):
    hosts.filled, before = cache, bucket.sent()
    with closing(Node(hosts, "node")) as node:
        subprocess.run(["qemu-img", "compare", "-q", "-f", "raw", "-F", "raw", node.disk(name), images[name]], check=True)
    hosts.filled = None
    shutil.rmtree(node.directory)
    return bucket.sent() - before


with ExitStack() as running:
    work = running.enter_context(tempfile.TemporaryDirectory(prefix="intarsia-cache.", dir=args.directory))
    bucket = running.enter_context(closing(Bucket()))
    hosts = Hosts(sys.argv[1], bucket, running.enter_context(closing(Database())), work)
    writer = hosts.host("writer")
    hosts.run(writer, "init")
    checked = [hosts.json(writer, "checkin", file, name) for name, file in images.items()]
    stored, data = (sum(each[key] for each in checked) for key in ("storedBytes", "dataBytes"))
    sizes = {"a tenth of the stored size": stored // 10, "a tenth of the data": data // 10}
    print(f"{len(images)} images have {data / MIB:.0f} MiB of data, and take {stored / MIB:.0f} MiB in the store.\n", flush=True)

    password = os.path.join(work, "password")
    with open(password, "w") as file:
        file.write(os.urandom(16).hex())
    hosts.run(writer, "user", "add", "reader.test", "--password-file", password)
    for name in images:
        hosts.run(writer, "access", name, "--grant", "reader.test:read")
    os.environ["INTARSIA_TOKEN"] = hosts.json(writer, "token", "create", "cache", "--user", "reader.test")["token"]
    with subprocess.Popen([sys.argv[1], "--store", writer, "serve", "--listen", "127.0.0.1:0"], stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, text=True) as server:
        try:
            relay = Relay(int(next(found[1] for line in server.stdout if (found := re.search(r"127\.0\.0\.1:(\d+)", line)))))
            caches = [tempfile.mkdtemp(dir=work) for _ in range(len(sizes) + 1)]
            for (what, size), cache in zip(sizes.items(), caches[1:]):
                fill("`deploy`, " + what, relay.address, lambda: relay.sent, cache, cache, "--size", str(size))
            table("What the server sends for `deploy`:", {name: [deployed(name, each) for each in caches] for name in images})
        finally:
            server.terminate()

    print()
    caches = [None]
    for number, (what, size) in enumerate(sizes.items()):
        cache = os.path.join(work, f"filled{number}", "local", "cache")
        caches.append(fill("Node, " + what, hosts.host(f"filled{number}"), bucket.sent, cache, "--size", str(size)))
    table("What the bucket sends to a node that reads the whole disk:",
          {name: [on_node(name, each) for each in caches] for name in (args.node.split(",") if args.node else images)})
PYTHON
