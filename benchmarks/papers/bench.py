"""What all parts need: the working directory, the program, and medians of timed commands."""
import contextlib, json, os, shutil, statistics, subprocess

import measure, tools

MARKER = "papers.log"  # also identifies a directory of ours, in which files may be deleted


class Bench:
    def __init__(self, directory, rounds):
        self.directory, self.rounds, self.program = directory, range(rounds), tools.Intarsia.program
        self._log = self.path(MARKER)
        self._samples = {}

    def __enter__(self):
        os.makedirs(self.directory, exist_ok=True)
        open(self._log, "a").close()
        self.clear_scratch()
        return self

    def __exit__(self, *_):
        self.clear_scratch()

    def path(self, *names):
        """A file that later runs reuse."""
        return os.path.join(self.directory, *names)

    def scratch(self, *names):
        """A file that is deleted after the current part."""
        return self.path("scratch", *names)

    def clear_scratch(self):
        subprocess.run(["rm", "-rf", "--one-file-system", self.scratch()], check=True)
        os.makedirs(self.scratch())

    def run(self, *command, env=None, input=""):
        """Runs a command without timing it, and returns its output. Its messages go to the log."""
        with open(self._log, "a") as log:
            done = subprocess.run(command, env=env, input=input, stdout=subprocess.PIPE, stderr=log, text=True)
            if done.returncode != 0:
                log.write(done.stdout)
                raise measure.Failed(f"{' '.join(command[:5])} ...: status {done.returncode}, see {self._log}")
        return done.stdout

    def intarsia(self, store, *words):
        return [self.program, "--store", store, *words]

    def json(self, store, *words):
        return json.loads(self.run(*self.intarsia(store, "--json", *words)))

    def copy_of(self, store):
        """A copy for a timed command to change, so that no round finds the data of an earlier one."""
        copy = self.scratch("copy")
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(store, copy, copy_function=link_or_copy)
        return copy

    def time(self, what, command):
        self._samples.setdefault(what, []).append(measure.run(command, None, self._log))

    def median(self, what, kind="wall"):
        return statistics.median(getattr(sample, kind) for sample in self._samples[what])

    def seconds(self, what):
        """The median, and the range if there were several rounds."""
        times = [sample.wall for sample in self._samples[what]]
        return f"{self.median(what):.2f} s" + (f" ({min(times):.2f} to {max(times):.2f})" if len(times) > 1 else "")

    @contextlib.contextmanager
    def loop_device(self, disk, offset):
        device = self.run("losetup", "--find", "--show", f"--offset={offset}", disk).strip()
        try:
            yield device
        finally:
            self.run("losetup", "--detach", device)

    @contextlib.contextmanager
    def mounted(self, device, options="defaults"):
        point = self.scratch("mounted")
        os.makedirs(point, exist_ok=True)
        self.run("mount", "-o", options, device, point)
        try:
            yield point
        finally:
            self.run("umount", point)

    def last_messages(self):
        with open(self._log, "a+", errors="replace") as log:
            log.seek(0)
            return "".join(log.readlines()[-20:])


def link_or_copy(source, target):
    """Packs and their parity never change, so copies of a store can share them."""
    (os.link if source.endswith((".pack", ".heal")) else shutil.copy2)(source, target)


def require(condition, problem):
    if not condition:
        raise measure.Failed(problem)


def megabytes(count):
    return f"{count / 1e6:,.0f} MB"


def markdown(heads, rows):
    """A table whose first column is text and whose other columns are figures."""
    lines = ["| " + " | ".join(map(str, row)) + " |" for row in (heads, *rows)]
    lines.insert(1, "|---|" + "--:|" * (len(heads) - 1))
    return "\n".join(lines)
