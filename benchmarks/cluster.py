"""MinIO and the nodes of a cluster, all on this machine's loopback interface."""
import contextlib
import os
import socket
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

from boots.database import Database

COMMAND = os.environ.get("INTARSIA_COMMAND", str(Path(__file__).resolve().parent.parent / "intarsia"))


def wait_for(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while True:
        with contextlib.suppress(OSError):
            if condition():
                return
        if time.monotonic() > deadline:
            sys.exit(f"timed out waiting for {what}")
        time.sleep(0.1)


@contextlib.contextmanager
def running(words: list[str], log: Path, **environment: str) -> Iterator[None]:
    with log.open("w") as out, subprocess.Popen(words, stdout=out, stderr=out, env=os.environ | environment) as process:
        try:
            yield
        except BaseException:
            print(log.read_text(), file=sys.stderr)
            raise
        finally:
            process.kill()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as free:
        return int(free.getsockname()[1])


def start_minio(directory: Path, stack: contextlib.ExitStack) -> int:
    """Returns its port."""
    port = free_port()
    stack.enter_context(running(
        ["minio", "server", "--quiet", "--address", f"127.0.0.1:{port}", str(directory / "bucket")], directory / "bucket.log",
        HOME=str(directory), MINIO_ROOT_USER="intarsia", MINIO_ROOT_PASSWORD="example-secret", MINIO_UPDATE="off", MINIO_BROWSER="off"))
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    wait_for("MinIO", lambda: direct.open(f"http://127.0.0.1:{port}/minio/health/cluster").read() is not None)
    return port


class Host:
    def __init__(self, directory: Path, bucket_port: int, database: Database, program: str = COMMAND) -> None:
        directory.mkdir(exist_ok=True)
        self.socket, self.log, file = directory / "nbd", directory / "log", directory / "cluster.toml"
        file.touch(0o600)
        file.write_text(f"""[s3]
endpoint = "http://127.0.0.1:{bucket_port}"
bucket = "images"
access-key = "intarsia"
secret-key = "example-secret"
[database]
url = "{database.url}"
user = "intarsia"
password = ""
[local]
directory = "{directory / "local"}"
""")
        self._program = [program, "--store", str(file)]

    def run(self, *words: str) -> None:
        subprocess.run([*self._program, "-q", *words], check=True, stdout=subprocess.DEVNULL, timeout=600)

    def start_node(self, stack: contextlib.ExitStack) -> None:
        stack.enter_context(running([*self._program, "node", "--listen", "127.0.0.1:0", "--nbd", f"unix:{self.socket}"], self.log))
        wait_for("a node", self.socket.exists)
