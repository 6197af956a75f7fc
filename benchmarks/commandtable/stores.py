"""Prepares the same history in a local store, in a cluster and in a Git repository."""
import contextlib
import json
import os
import random
import re
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import IO, NamedTuple

from boots.database import Database
from cluster import COMMAND, Host, start_minio
from commandtable.library import Library

BLOCK = 4096
BATCH = 30
FILES, PACKAGES, ADVISORIES = 1000, 300, 1000
STATUS, HOSTNAME, DATA = "var/lib/dpkg/status", "etc/hostname", "var/lib/data"
UUID = "0c5f3a52-6d1e-4b7a-9c38-2e8d41f7b690"


class Size(NamedTuple):
    images: int
    vms: int
    nights: int


class Version(NamedTuple):
    image: str
    parent: str  # the image whose newest version it derives from


SIZES = {"small": Size(10, 2, 5), "large": Size(2000, 20, 50)}


def run(*words: str | Path) -> str:
    return subprocess.run(words, check=True, stdout=subprocess.PIPE, text=True).stdout


def history(size: Size) -> list[list[Version]]:
    """Returns batches of versions that have the same disk. The base gets five updates."""
    choice = random.Random(1)
    versions = []
    for number in range(size.images):
        versions.append(Version(f"image{number}", "base" if number == 0 or choice.random() < 0.6 else f"image{choice.randrange(number)}"))
        if number % (size.images // 5) == 1:
            versions.append(Version("base", "base"))
        if number % (size.images // size.nights) == 0:
            versions += (Version(f"vm{vm}", f"vm{vm}" if number else "base") for vm in range(size.vms))
    return [[Version("web", "base")], [Version("web", "web")], *(versions[at:at + BATCH] for at in range(0, len(versions), BATCH))]


def changing_files(number: int) -> dict[str, bytes]:
    """Each disk has a package database, a host name and a block of data of its own. Their sizes are constant."""
    def package(index: int) -> str:
        return (f"Package: {f'lib{index}' if index else 'openssl'}\nStatus: install ok installed\nArchitecture: amd64\n"
                f"Version: 1.{10000 + (number if index == 1 else number // 10 if index < 10 else 0)}-1\nDescription: a library\n\n")

    return {STATUS: "".join(map(package, range(PACKAGES))).encode(), HOSTNAME: b"host%05d\n" % number, DATA: random.Random(number).randbytes(BLOCK)}


def first_files() -> dict[str, bytes]:
    choice = random.Random(1)
    words = [choice.randbytes(4).hex() for _ in range(5000)]
    files = {f"usr/lib/d{index % 30}/{f'file{index}' if index else 'libssl.so'}":
             " ".join(choice.choices(words, k=int(choice.expovariate(1 / 800)))).encode() for index in range(FILES)}
    return files | changing_files(0) | {
        "etc/os-release": b'ID=debian\nVERSION_ID="12"\nPRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\n',
        "etc/fstab": f"UUID={UUID} / ext4 defaults 0 1\n".encode()}


def make_disk(disk: Path, files: dict[str, bytes]) -> None:
    tree = disk.with_name("tree")
    for path, content in files.items():
        (tree / path).parent.mkdir(parents=True, exist_ok=True)
        (tree / path).write_bytes(content)
    disk.touch()
    run("mke2fs", "-q", "-t", "ext4", "-b", str(BLOCK), "-U", UUID, "-d", tree, disk, "32M")
    shutil.rmtree(tree)


def make_advisories(directory: Path) -> None:
    """Each run makes its own, because scan refuses a stale feed."""
    directory.mkdir()
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    for number in range(ADVISORIES):
        events = [{"introduced": "0"}, {"fixed": "2" if number < 20 else "1"}]
        affected = {"package": {"ecosystem": "Debian:12", "name": f"lib{number}"}, "ranges": [{"type": "ECOSYSTEM", "events": events}]}
        name = f"CVE-2020-{1000 + number}"
        (directory / f"{name}.json").write_text(json.dumps({"id": name, "modified": now, "affected": [affected]}))


def commit(git: IO[bytes], image: str, parent: str, number: int, files: dict[str, bytes]) -> None:
    git.write(f"commit refs/heads/{image}\ncommitter benchmark <> {1_700_000_000 + number} +0000\ndata 0\n".encode())
    if parent != image:
        git.write(f"from refs/heads/{parent}\n".encode())
    for path, content in files.items():
        git.write(f"M 644 inline {path}\ndata {len(content)}\n".encode() + content + b"\n")


def fill(store: Path, disk: Path, size: Size) -> None:
    """Leaves the last version on the disk."""
    make_disk(disk, first_files())
    blocks = {path: subprocess.run(["debugfs", "-R", f"blocks {path}", disk], check=True, capture_output=True, text=True).stdout.split()
              for path in changing_files(0)}
    run(COMMAND, "-q", "--store", store, "init")
    with contextlib.ExitStack() as stack:
        library = Library(store, stack, "-XX:TieredStopAtLevel=1")
        library.call(f"checkin {disk} base")
        file = stack.enter_context(disk.open("r+b", buffering=0))
        for number, ((image, parent), *similar) in enumerate(history(size), 1):
            for path, content in changing_files(number).items():
                for index, block in enumerate(blocks[path]):
                    file.seek(int(block) * BLOCK)
                    file.write(content[index * BLOCK:][:BLOCK])
            library.call(f"checkin-blocks {disk} {image} {parent} {' '.join(block for each in blocks.values() for block in each)}")
            if similar:
                library.call(f"add-similar {image} {' '.join(name for version in similar for name in version)}")
        for vm in range(size.vms):
            library.call(f"report-backup vm{vm}")
            library.call(f"keep-last vm{vm} {max(3, size.nights // 5)}")
        library.call("verify")  # it adds the copies of manifests, which add-similar omits
        library.call("search libssl*")  # a store that is in use has its search indexes
        library.call("search-package openssl")


def fill_git(repository: Path, size: Size) -> None:
    run("git", "init", "-q", "--bare", repository)
    with subprocess.Popen(["git", "-C", repository, "fast-import", "--quiet"], stdin=subprocess.PIPE) as git:
        assert git.stdin
        commit(git.stdin, "base", "base", 0, first_files())
        for number, batch in enumerate(history(size), 1):
            files = changing_files(number)
            for image, parent in batch:
                commit(git.stdin, image, parent, number, files | {"note": f"{image} {number}".encode()})
    run("git", "-C", repository, "pack-refs", "--all")


def start_cluster(data: Path, stack: contextlib.ExitStack) -> tuple[Path, str]:
    """Returns the cluster file, and the URL of the database, which is empty."""
    database = stack.enter_context(contextlib.closing(Database()))
    Host(data / "host", start_minio(data, stack), database)
    return data / "host/cluster.toml", database.url + "?user=intarsia"


def prepare_cluster(data: Path, size: Size) -> None:
    with contextlib.ExitStack() as stack:
        cluster, database = start_cluster(data, stack)
        fill(cluster, data / "disk", size)
        run("pg_dump", "-f", data / "database.sql", database)


def prepare_local(data: Path, size: Size) -> None:
    fill(data / "store", data / "disk", size)
    fill_git(data / "git", size)
    (data / "mounted").mkdir()
    (data / "key").write_text(random.randbytes(32).hex())
    run(COMMAND, "-q", "--store", data / "encrypted", "--key-file", data / "key", "init", "--encrypt")
    run(COMMAND, "-q", "--store", data / "empty", "init")
    run("cp", "-a", data / "git", data / "replica.git")
    run("cp", "-a", data / "store", data / "replica")
    run(COMMAND, "-q", "--store", data / "store", "mirror", data / "mirror")


def link_or_copy(source: str, target: str) -> None:
    if re.search(r"/(store|replica|mirror)/(packs|heal|records)/", source):  # these are never changed in place
        os.link(source, target)
    else:
        shutil.copy2(source, target)


@contextlib.contextmanager
def working_copy(data: Path, size: str, prepare: Callable[[Path, Size], None]) -> Iterator[Path]:
    """Prepares the data unless an earlier run has. That happens in the place where it is used, because it contains paths."""
    prepared = data.with_name(f"{data.name}-{size}")
    shutil.rmtree(data, ignore_errors=True)
    if not prepared.exists():
        data.mkdir(parents=True)
        prepare(data, SIZES[size])
        data.rename(prepared)
    shutil.copytree(prepared, data, copy_function=link_or_copy)
    run("sync", "-f", data)
    yield data
    shutil.rmtree(data)
