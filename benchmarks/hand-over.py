#!/usr/bin/env python3
"""hand-over.py [--runs 3] [--block-kib 64]: how long the hand-over of a live image between two nodes holds requests, and what it uploads.

A client does what QEMU does in a migration: it connects to both nodes, writes 5 MB/s of random blocks through the first, disconnects,
and continues through the second. Needs PostgreSQL, and `minio` on the PATH.
"""
import argparse
import contextlib
import itertools
import os
import random
import signal
import socket
import statistics
import struct
import sys
import tempfile
import threading
import time
from pathlib import Path

from boots.database import Database
from cluster import Host, start_minio

MIB = 1 << 20
DISKS_MIB = (100, 1000)
BYTES_PER_SECOND = 5e6
SECONDS_BEFORE = 4
WRITES_PER_FLUSH = 16
READ, WRITE, DISCONNECT, FLUSH = range(4)


class Bucket:
    """MinIO, behind a relay that counts all bytes sent to it, including headers."""

    def __init__(self, directory: Path, stack: contextlib.ExitStack) -> None:
        self._minio = start_minio(directory, stack)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port: int = self._listener.getsockname()[1]
        self.uploads: list[int] = []
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        while True:
            client, server = self._listener.accept()[0], socket.create_connection(("127.0.0.1", self._minio))
            threading.Thread(target=self._relay, args=(client, server, self.uploads), daemon=True).start()
            threading.Thread(target=self._relay, args=(server, client, []), daemon=True).start()

    @staticmethod
    def _relay(source: socket.socket, target: socket.socket, sizes: list[int]) -> None:
        with contextlib.suppress(OSError):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(MIB):
                sizes.append(len(data))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


class Client:
    """An NBD connection with one request at a time."""

    def __init__(self, host: Host, live: str) -> None:
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(120)
        self._socket.connect(str(host.socket))
        self._replies = self._socket.makefile("rb")
        self._replies.read(18)
        export = f"live/{live}".encode()
        self._socket.sendall(struct.pack(">I8sII", 3, b"IHAVEOPT", 1, len(export)) + export)
        if len(self._replies.read(10)) < 10:
            sys.exit(f"a node refused the live image {live}")
        self.longest_seconds = 0.0

    def request(self, kind: int, offset: int = 0, length: int = 0, data: bytes = b"") -> bytes:
        began = time.monotonic()
        self._socket.sendall(struct.pack(">IHHQQI", 0x25609513, 0, kind, 0, offset, length) + data)
        if kind == DISCONNECT:
            self._replies.close()
            self._socket.close()
            return b""
        if error := struct.unpack(">IIQ", self._replies.read(16))[1]:
            sys.exit(f"a request failed with error {error}")
        self.longest_seconds = max(self.longest_seconds, time.monotonic() - began)
        return self._replies.read(length if kind == READ else 0)


def migrate(old: Host, new: Host, bucket: Bucket, live: str, disk_bytes: int, block_bytes: int) -> tuple[float, int, int]:
    """The longest request on the new node, and the bytes that were written and uploaded until the live image had moved."""
    generator = random.Random(live)
    offsets = itertools.cycle(generator.sample(range(0, disk_bytes, block_bytes), disk_bytes // block_bytes))
    first, second = Client(old, live), Client(new, live)
    written: dict[int, bytes] = {}
    numbers = itertools.count(1)
    bucket.uploads.clear()
    began = time.monotonic()

    def write(client: Client) -> None:
        number, offset = next(numbers), next(offsets)
        written[offset] = generator.randbytes(block_bytes)
        client.request(WRITE, offset, block_bytes, written[offset])
        if number % WRITES_PER_FLUSH == 0:
            client.request(FLUSH)
        time.sleep(max(0, began + number * block_bytes / BYTES_PER_SECOND - time.monotonic()))

    while time.monotonic() < began + SECONDS_BEFORE:
        write(first)
    first.request(FLUSH)
    first.request(DISCONNECT)
    while f"'{live}' has moved to this host" not in new.log.read_text():
        if time.monotonic() > began + 120:
            sys.exit(f"{live} did not move")
        write(second)
    written_bytes = len(written) * block_bytes
    for _ in range(WRITES_PER_FLUSH):
        write(second)
    result = second.longest_seconds, written_bytes, sum(bucket.uploads)
    if any(second.request(READ, offset, block_bytes) != data for offset, data in written.items()):
        sys.exit(f"{live} has lost a write")
    second.request(DISCONNECT)
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--block-kib", type=int, default=64, choices=(4, 16, 64, 256, 1024))
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))  # stops the servers too
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="intarsia-hand-over.")))
        database = stack.enter_context(contextlib.closing(Database()))
        bucket = Bucket(directory, stack)
        old, new = (Host(directory / name, bucket.port, database) for name in ("old", "new"))
        old.run("init")
        for host in old, new:
            host.start_node(stack)
        print("| Disk | Longest request | In the worst run | Written | Uploaded | Allowed |\n|--:|--:|--:|--:|--:|--:|")
        for mib in DISKS_MIB:
            with (directory / "disk.raw").open("wb") as disk:
                disk.writelines(random.Random(mib + number * 10_000).randbytes(MIB) for number in range(mib))
            old.run("checkin", disk.name, f"disk{mib}")
            os.sync()
            runs = []
            for live in (f"vm{mib}-{run}" for run in range(options.runs)):
                old.run("clone", f"disk{mib}", live)
                runs.append(migrate(old, new, bucket, live, mib * MIB, options.block_kib << 10))
            longest, written, uploaded = (statistics.median(column) for column in zip(*runs))
            print(f"| {mib} MiB | {longest:.2f} s | {max(runs)[0]:.2f} s | {written / MIB:.1f} MiB | {uploaded / MIB:.1f} MiB "
                  f"| {1.5 * written / MIB + 2:.1f} MiB |", flush=True)


main()
