"""The ways to reach a store. All servers listen on loopback."""
import contextlib
import functools
import getpass
import html
import http.client
import json
import os
import re
import shlex
import subprocess
import time
import urllib.parse
from collections.abc import Callable
from pathlib import Path

from cluster import COMMAND, free_port, running, wait_for
from commandtable.library import Failed, Library
from commandtable.rows import DIRECT, Form, Row
from commandtable.stores import run, start_cluster

NAMES = "local", "socket", "HTTP", "SSH", "cluster", "API", "web", "Java"
RESIDENT = "API", "web", "Java"  # these start no process

Action = Callable[[], object]


def execute(words: list[str], given: str = "", **environment: str) -> None:
    # The output goes to a file, because a mount keeps it open in the background.
    with open(os.memfd_create("output"), "w+", errors="replace") as output:
        if subprocess.run(words, input=given, text=True, stdout=output, stderr=output, env=os.environ | environment, timeout=600).returncode:
            output.seek(0)
            raise Failed(f"{shlex.join(words)} failed: {output.read()[-2000:]}")


def pause(start: float) -> None:
    """Waits between two polls, so briefly that this adds at most a millisecond and a tenth to the time since the start."""
    time.sleep(0.001 + (time.perf_counter() - start) / 10)


class Web:
    """A client of the HTTP API and the web UI, which waits for the work that a request starts."""

    def __init__(self, port: int, token: str) -> None:
        self._port, self._token = port, token

    def request(self, method: str, path: str, form: str | None = None) -> bytes:
        start = time.perf_counter()
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self._port, timeout=600)) as connection:
            connection.request(method, path, form, {"Authorization": "Bearer " + self._token, "Content-Type": "application/x-www-form-urlencoded"})
            response = connection.getresponse()
            content = response.read()
        if response.status >= 400:
            raise Failed(f"{method} {path}: {response.status} {content[-2000:]!r}")
        if job := re.search(r"(?:/jobs/|[?&]job=)([^/?&]+)", response.headers.get("Location", "")):
            self._await_job(job[1], start)
        elif method == "GET" and "Location" in response.headers:
            return self.request(method, response.headers["Location"])
        elif "Refresh" in response.headers:
            pause(start)
            return self.request(method, path, form)
        return content

    def _await_job(self, job: str, start: float) -> None:
        while not (state := json.loads(self.request("GET", "/api/jobs/" + job))).get("finished"):
            pause(start)
        if state.get("error"):
            raise Failed(f"a job failed: {state}")

    def hidden_fields(self, page: str, action: str) -> str:
        form = re.search(f'action="{re.escape(action)}".*?</form>', self.request("GET", page).decode(), re.DOTALL)
        fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form[0] if form else "")
        return urllib.parse.urlencode([(name, html.unescape(value)) for name, value in fields])


def start_sshd(directory: Path, stack: contextlib.ExitStack) -> tuple[str, int]:
    """Returns the client's command, and the port."""
    directory.mkdir()
    port = free_port()
    for key in "host", "client":
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory / key)
    (directory / "intarsia").symlink_to(Path(COMMAND).resolve())
    (directory / "known").write_text(f"[127.0.0.1]:{port} {(directory / 'host.pub').read_text()}")
    (directory / "config").write_text(f"""ListenAddress 127.0.0.1:{port}
HostKey {directory}/host
AuthorizedKeysFile {directory}/client.pub
AuthenticationMethods publickey
PidFile none
StrictModes no
SetEnv PATH={directory}:/usr/bin:/bin HOME={directory}
""")
    Path("/run/sshd").mkdir(exist_ok=True)
    stack.enter_context(running(["/usr/sbin/sshd", "-D", "-e", "-f", str(directory / "config")], directory / "log"))
    wait_for("sshd", lambda: "listening" in (directory / "log").read_text())
    return f"ssh -F none -i {directory}/client -o IdentitiesOnly=yes -o BatchMode=yes -o UserKnownHostsFile={directory}/known", port


class Interfaces:
    def __init__(self, data: Path, cluster_data: Path | None, names: list[str], stack: contextlib.ExitStack) -> None:
        store, port = data / "store", free_port()
        self.url = f"http://127.0.0.1:{port}"
        run(COMMAND, "-q", "--store", store, "user", "add", "administrator", "--administrator", "--password-file", data / "key")
        self._token = run(COMMAND, "-q", "--store", store, "token", "create", "--user", "administrator").strip()
        self._web = Web(port, self._token)
        stack.enter_context(running([COMMAND, "--store", str(store), "serve", "--socket", f"{data}/socket", "--listen", f"127.0.0.1:{port}"],
                                    data / "server.log"))
        wait_for("the server", self._one_request)
        self._ssh, self._ssh_port = start_sshd(data / "ssh", stack) if "SSH" in names else ("", 0)
        self._stores = {"local": str(store), "socket": f"unix:{data}/socket", "HTTP": self.url,
                        "SSH": f"ssh://{getpass.getuser()}@127.0.0.1:{self._ssh_port}{store}"}
        if cluster_data:
            cluster, self._database = start_cluster(cluster_data, stack)
            self._stores["cluster"] = str(cluster)
            run("psql", "-q", "-1", "-f", cluster_data / "database.sql", "-c", "ANALYZE", self._database)
            self._command("cluster", "list")  # the host notices that the database has restarted
        for name in self._stores.keys() & DIRECT:  # the first search finds out what was not examined in each version, and stores that
            self._command(name, "search libssl*")
        if "Java" in names:
            self._library = Library(store, stack)

    def _one_request(self) -> bytes:
        return self._web.request("GET", "/health")

    def _command(self, name: str, words: str) -> None:
        token = {"INTARSIA_TOKEN": self._token} if name == "HTTP" else {}
        execute([COMMAND, *shlex.split(words)], self._token, INTARSIA_STORE=self._stores[name], INTARSIA_SSH_COMMAND=self._ssh, **token)

    def overhead(self, name: str) -> None:
        """Does what no command can avoid: starts the program, and reaches the store."""
        if name in self._stores:
            self._command(name, "--version")
        if name == "SSH":
            execute([*shlex.split(self._ssh), "-p", str(self._ssh_port), "127.0.0.1", "intarsia --version"])
        elif name == "cluster":
            execute(["psql", "-c", "SELECT 1", self._database])
        elif name not in ("local", "Java"):
            self._one_request()

    def action(self, name: str, row: Row, fill: Callable[[str], str]) -> Action:
        """Returns the work to be timed. If the interface does not offer the row, that is the command on the socket."""
        if not offers(name, row):
            return lambda: self._command("socket", fill(row.words))
        if name == "Java":
            return lambda: self._library.call(fill(row.java))
        if name == "API":
            method, path = fill(row.api).split()
            return lambda: self._web.request(method, "/api/" + path)
        if name != "web":
            return lambda: self._command(name, fill(row.words))
        if not isinstance(row.web, Form):
            return functools.partial(self._web.request, "GET", row.web)
        hidden = self._web.hidden_fields(row.web.page, row.web.action) if row.web.page else ""
        return functools.partial(self._web.request, "POST", row.web.action, f"{fill(row.web.fields)}&{hidden}")


def offers(name: str, row: Row) -> bool:
    return bool({"API": row.api, "web": row.web, "Java": row.java}.get(name, name in row.stores))
