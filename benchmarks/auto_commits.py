"""The measurements of auto-commits.sh, on a new cluster of PostgreSQL and MinIO on loopback."""
import argparse
import glob
import os
import random
import re
import shutil
import socket
import subprocess
import tempfile
import threading
import time
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from statistics import median

DAILY_SHARE = 0.05
POSTGRES = max(glob.glob("/usr/lib/postgresql/*/bin"))
AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--"] if os.getuid() == 0 else []


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, cwd="/").stdout


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


@contextmanager
def running(*command: str | Path, **environment: str) -> Iterator["subprocess.Popen[str]"]:
    with subprocess.Popen(command, env=os.environ | environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


class Counter:
    """A proxy that counts the matches of a pattern in what its clients send."""

    def __init__(self, target: int, request: bytes) -> None:
        self.matches: list[bytes] = []
        self.request = re.compile(request)
        server = socket.create_server(("127.0.0.1", 0))
        self.port = server.getsockname()[1]
        threading.Thread(target=self.accept, args=(server, target), daemon=True).start()

    def accept(self, server: socket.socket, target: int) -> None:
        while True:
            client, upstream = server.accept()[0], socket.create_connection(("127.0.0.1", target))
            for ends in (client, upstream, True), (upstream, client, False):
                threading.Thread(target=self.copy, args=ends, daemon=True).start()

    def copy(self, source: socket.socket, sink: socket.socket, counts: bool) -> None:
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with suppress(OSError):
            while data := source.recv(1 << 18):
                self.matches += self.request.findall(data) if counts else []
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)

    def take(self) -> int:
        count, self.matches = len(self.matches), []
        return count


class Cluster:
    def __init__(self, stack: ExitStack) -> None:
        self.work = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="intarsia-commits.")))
        self.work.chmod(0o755)
        data, self.database, bucket = self.work / "database", free_port(), free_port()
        data.mkdir()
        if AS_POSTGRES:
            shutil.chown(data, "postgres")
        run(*AS_POSTGRES, f"{POSTGRES}/initdb", "-N", "-D", data, "-A", "trust", "-U", "intarsia")
        control: list[str | Path] = [*AS_POSTGRES, f"{POSTGRES}/pg_ctl", "-D", data, "-w"]
        run(*control, "-l", data / "log", "-o", f"-h 127.0.0.1 -k '' -c fsync=off -p {self.database}", "start")
        stack.callback(run, *control, "-m", "immediate", "stop")
        stack.enter_context(running("minio", "server", "--quiet", "--address", f"127.0.0.1:{bucket}", self.work / "s3", MINIO_UPDATE="off",
                                    MINIO_BROWSER="off", MINIO_CALLHOME_ENABLE="off",
                                    MINIO_ROOT_USER="example", MINIO_ROOT_PASSWORD="example-secret"))
        for _ in range(600):
            with suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{bucket}/minio/health/cluster"):
                break
            time.sleep(0.1)
        self.s3 = Counter(bucket, rb"(?:GET|PUT|HEAD|POST|DELETE) /\S* HTTP/1.1\r\n")
        self.sql = Counter(self.database, rb"S\x00\x00\x00\x04")  # the Sync message ends each round trip

    def host(self, name: str) -> Path:
        file = self.work / f"{name}.toml"
        file.touch(0o600)
        file.write_text(f"""[s3]
endpoint = "http://127.0.0.1:{self.s3.port}"
bucket = "images"
access-key = "example"
secret-key = "example-secret"
[database]
url = "postgresql://127.0.0.1:{self.sql.port}/postgres"
user = "intarsia"
password = ""
[local]
directory = "{self.work / name}"
""")
        return file

    def requests(self) -> tuple[int, int]:
        """S3 requests and SQL round trips since the last call."""
        return self.s3.take(), self.sql.take()

    def query(self, statement: str) -> str:
        return run(f"{POSTGRES}/psql", "-h", "127.0.0.1", "-p", str(self.database), "-U", "intarsia", "-qAt", "postgres", "-c", statement)

    def stored_bytes(self) -> int:
        return sum(file.stat().st_size for file in (self.work / "s3/images").rglob("*") if file.is_file())

    def objects(self, folder: str = "") -> int:
        return len(list((self.work / "s3/images" / folder).rglob("xl.meta")))

    def pass_day(self) -> None:
        """Only the retention depends on the clock. gc does not run at the same second each night, so a day is a little short."""
        self.query("update intarsia_deleted set at = at - interval '23 hours 50 minutes'")


Cost = tuple[int, int, float]


def show(name: str, value: object) -> None:
    print(f"| {name} | {value} |", flush=True)


def show_cost(job: str, samples: list[Cost]) -> None:
    s3, sql, seconds = map(median, zip(*samples))
    show(job, f"{s3:,.0f} S3 requests, {sql:,.0f} SQL round trips, {seconds:.2f} s")


def age(cluster: Cluster, java: str, given: argparse.Namespace) -> None:
    """Fills the disk and then rewrites it. Stops before the last night's gc."""
    runs = given.mib * 1024 // given.run_kib
    choice = random.Random(1)
    with running(java, "--enable-native-access=ALL-UNNAMED", "-Xmx512m", "-XX:+UseSerialGC", "io.intarsia.benchmarks.ManyCommits",
                 cluster.host("first"), cluster.work / "disk", str(given.run_kib << 10)) as writer:
        def send(*words: object) -> Cost:
            assert writer.stdin and writer.stdout
            cluster.requests()
            print(*words, file=writer.stdin, flush=True)
            seconds = float(writer.stdout.readline())
            return *cluster.requests(), seconds

        send(*range(runs))
        ratios = []
        for day in range(1, given.days + 1):
            changed = choice.sample(range(runs), int(runs * DAILY_SHARE))
            commits = [send(*changed[number::given.commits]) for number in range(given.commits)]
            if day < given.days:
                cluster.pass_day()
                send("gc")
            ratios.append(cluster.stored_bytes() / (given.mib << 20))
        assert writer.stdin
        writer.stdin.close()
        writer.wait()
    show("bucket / data, by day", " ".join(f"{ratio:.2f}" for ratio in ratios))
    show_cost("a commit", commits)


def start_node(cluster: Cluster, program: str, name: str) -> Cost:
    cluster.requests()
    start = time.monotonic()
    with running(program, "--store", cluster.host(name), "--json", "node", "--nbd", f"unix:{cluster.work / name}.sock") as node:
        assert node.stdout and node.stdout.readline()
        return *cluster.requests(), time.monotonic() - start


def refill(cluster: Cluster, program: str, name: str) -> None:
    """Loses the database, and repairs it from a new host."""
    cluster.query("set client_min_messages = error; drop schema public cascade; create schema public")
    cluster.requests()
    start = time.monotonic()
    run(program, "--store", cluster.host(name), "repair")
    log_reads = sum(request.startswith(b"GET /images/recovery/") for request in cluster.s3.matches)
    show_cost("repair, after the loss of the database", [(*cluster.requests(), time.monotonic() - start)])
    show("its reads of the recovery log", log_reads)


def resume(cluster: Cluster, program: str, name: str) -> None:
    """Takes the live image over on a new host, and compares it with what was written."""
    run(program, "--store", cluster.host(name), "takeover", "vm", "--force")
    address = cluster.work / f"{name}.sock"
    with running(program, "--store", cluster.host(name), "--json", "nbd", "live/vm", "--listen", f"unix:{address}") as server:
        assert server.stdout and server.stdout.readline()
        run("qemu-img", "compare", "-f", "raw", "-F", "raw", f"nbd+unix:///live/vm?socket={address}", cluster.work / "disk")


def measure(cluster: Cluster, given: argparse.Namespace) -> None:
    for words in "init", f"clone --empty vm --size {given.mib}MiB":
        run(given.program, "--store", cluster.host("first"), *words.split())
    age(cluster, given.java, given)
    show("objects", f"{cluster.objects():,}")
    show("objects of the recovery log", cluster.objects("recovery"))
    show("values in the database, KiB", cluster.query("select sum(length(key) + length(bytes)) / 1024 from intarsia_value").strip())
    show_cost("a new node's start", [start_node(cluster, given.program, f"new{number}") for number in range(3)])
    show_cost("a node's restart", [start_node(cluster, given.program, f"new{number}") for number in range(3)])
    refill(cluster, given.old or given.program, "repair")
    if given.old:
        for words in "gc", "verify":
            run(given.old, "--store", cluster.host("old"), words)
    resume(cluster, given.old or given.program, "last")


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("java")
    parser.add_argument("--days", type=int, default=30)
    parser.add_argument("--commits", type=int, default=96, help="each day")
    parser.add_argument("--mib", type=int, default=512, help="the size of the disk")
    parser.add_argument("--run-kib", type=int, default=64, help="the size of each write")
    parser.add_argument("--old")
    given = parser.parse_args()
    with ExitStack() as stack:
        measure(Cluster(stack), given)


main()
