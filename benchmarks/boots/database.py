"""PostgreSQL of its own, in a new directory."""
import glob, os, shutil, socket, subprocess, tempfile


class Database:
    def __init__(self, durable: bool = False) -> None:
        """A durable one syncs its log, and has a synchronous standby. Its commits wait until that has connected."""
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        self.url = f"postgresql://127.0.0.1:{port}/postgres"
        self._programs = max(glob.glob("/usr/lib/postgresql/*/bin"))
        self._directory = tempfile.mkdtemp(prefix="intarsia-postgres.")
        self._started: list[str] = []
        if os.getuid() == 0:
            shutil.chown(self._directory, "postgres", "postgres")
        primary, standby = (os.path.join(self._directory, name) for name in ("primary", "standby"))
        self._run("initdb", "-N", "-D", primary, "-A", "trust", "-U", "intarsia", "-E", "UTF8", "--locale=C.UTF-8")
        self._start(primary, f"-h 127.0.0.1 -k '' -p {port} -c " + ("synchronous_standby_names='*'" if durable else "fsync=off"))
        if durable:
            self._run("pg_basebackup", "-N", "-R", "-c", "fast", "-D", standby, "-h", "127.0.0.1", "-p", str(port), "-U", "intarsia")
            self._start(standby, f"-h '' -k {self._directory}")

    def _start(self, data: str, options: str) -> None:
        self._run("pg_ctl", "-D", data, "-w", "-l", data + ".log", "-o", options, "start")
        self._started.append(data)

    def _run(self, program: str, *words: str) -> None:
        """PostgreSQL refuses to run as root."""
        user = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--"] if os.getuid() == 0 else []
        subprocess.run([*user, os.path.join(self._programs, program), *words], check=True, cwd="/", stdout=subprocess.DEVNULL)

    def close(self) -> None:
        while self._started:
            self._run("pg_ctl", "-D", self._started.pop(), "-m", "immediate", "stop")
        shutil.rmtree(self._directory, ignore_errors=True)
