"""A JVM that keeps a library open."""
import contextlib
import subprocess
from pathlib import Path

from cluster import COMMAND

SOURCE = Path(__file__).resolve().parent.parent / "src/main/java/io/intarsia/benchmarks/LibraryCalls.java"


class Failed(Exception):
    """A command, request or call has failed."""


class Library:
    """Runs LibraryCalls with the jars that the program's launcher has built."""

    def __init__(self, store: Path, stack: contextlib.ExitStack, *options: str) -> None:
        app, java, _ = (Path(COMMAND).resolve().parent / ".build/current").read_text().splitlines()
        words = [java, "--enable-native-access=ALL-UNNAMED", "-XX:+UseSerialGC", "-cp", f"{app}/*", f"-DZstdNativePath={app}/native/libzstd-jni.so",
                 f"-Dorg.sqlite.lib.path={app}/native", "-Dorg.sqlite.lib.name=libsqlitejdbc.so", *options, str(SOURCE), str(store)]
        self._process = stack.enter_context(subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.call("config")

    def call(self, line: str) -> None:
        assert self._process.stdin and self._process.stdout
        print(line, file=self._process.stdin, flush=True)
        if (answer := self._process.stdout.readline()) != "\n":
            raise Failed(f"{line}: {answer or 'the JVM has ended'}")
